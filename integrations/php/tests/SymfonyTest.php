<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\DriverManager;
use Doctrine\DBAL\Exception as DatabaseException;
use Doctrine\ORM\EntityManager;
use Doctrine\ORM\ORMSetup;
use Doctrine\ORM\Tools\SchemaTool;
use Kabar\Mailer\Emails;
use Kabar\Mailer\KabarTransport;
use PDO;
use PHPUnit\Framework\Attributes\TestWith;
use PHPUnit\Framework\TestCase;
use Psr\Container\ContainerInterface;
use Psr\Log\NullLogger;
use Symfony\Bridge\Twig\Mime\TemplatedEmail;
use Symfony\Bundle\FrameworkBundle\Console\Application;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Input\StringInput;
use Symfony\Component\Console\Output\NullOutput;
use Symfony\Component\EventDispatcher\EventDispatcher;
use Symfony\Component\HttpFoundation\Request;
use Symfony\Component\HttpFoundation\Response;
use Symfony\Component\Mailer\Envelope;
use Symfony\Component\Mailer\Event\SentMessageEvent;
use Symfony\Component\Mailer\Exception\TransportException;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\Crypto\DkimSigner;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Message;
use Symfony\Component\Mime\RawMessage;

/** What differs from LaravelTest: the container, Twig and Doctrine. */
final class SymfonyTest extends TestCase
{
    use ConnectionContract;
    use TableContract;

    private static ContainerInterface $container;

    private Connection $database;
    private Email $email;
    private int $lastId;
    private string $log = '';

    public static function setUpBeforeClass(): void
    {
        self::$container = require __DIR__ . '/symfony.php';
    }

    protected function setUp(): void
    {
        $this->database = self::$container->get('doctrine.dbal.default_connection');
        $this->lastId = (int) $this->database->fetchOne('select max(id) from kabar_outbox');
        $this->email = (new TemplatedEmail())->from('shop@shop.example')->to(Example::newAddress())->subject('Welcome');
    }

    protected function tearDown(): void
    {
        self::$container->get('app.logger')->cleanLogs();
    }

    public function testTemplatedEmailIsInsertedOnlyByACommit(): void
    {
        $this->email->htmlTemplate('welcome.html.twig')->context(['name' => 'Sari', 'order' => '7'])
            ->embedFromPath(Example::LOGO, 'logo');

        $this->database->beginTransaction();
        $this->send();
        $this->database->rollBack();
        $this->database->transactional($this->send(...));

        $this->assertCount(1, $rows = $this->rows());
        $this->assertSame(['reference' => '7'], Example::labels($rows[0]));
        $this->assertStringContainsString('<p>Dear Sari,</p>', quoted_printable_decode(Example::mime($rows[0])));
    }

    public function testFailedInsertLeavesNoRowAndAUsableTransaction(): void
    {
        $this->email->text('Hello')->bcc('rejected@shop.example');
        $this->database->executeStatement(
            "alter table kabar_outbox add constraint no_bcc check (payload not like '%rejected@%')",
        );
        try {
            $this->database->transactional(function (): void {
                try {
                    $this->send();
                    $this->fail('The insert must fail');
                } catch (DatabaseException) {
                    $this->email->bcc()->text('Second');
                    $this->send();
                }
            });
        } finally {
            $this->database->executeStatement('alter table kabar_outbox drop constraint no_bcc');
        }

        $this->assertCount(1, $rows = $this->rows());
        $this->assertStringEndsWith('Second', Example::mime($rows[0]));
    }

    public function testKeyIsThatOfEveryReleaseAlsoAfterARotation(): void
    {
        $this->email->to('symfony-keys@customers.kabar.example')->text('Hello');
        $this->email->getHeaders()->addTextHeader('X-Kabar-Key', 'upgrade');

        $this->send();
        $this->sendWith(['APP_SECRET' => 'rotated', 'KABAR_KEY_SALT' => 'secret']);
        $this->sendWith(['KABAR_KEY_SALT' => '']);
        $this->sendWith(['APP_SECRET' => 'rotated']);

        [$key, $salted, $emptySalt, $rotated] = array_column($this->rows(), 'key');
        $this->assertSame('upgrade-f86263888dfb1b4f', $key); // stored by Kabar, so it must never change
        $this->assertSame([$key, $key], [$salted, $emptySalt]);
        $this->assertNotSame($key, $rotated);
    }

    public function testApplicationWithoutSaltAndSecretSends(): void
    {
        $this->email->text('Hello')->getHeaders()->addTextHeader('X-Kabar-Key', 'no-secret');

        $this->sendWith(['APP_SECRET' => '']);
        $this->sendWith(['APP_SECRET' => null]);

        [$empty, $missing] = array_column($this->rows(), 'key');
        $this->assertSame($empty, $missing);
    }

    #[TestWith(['default'])]
    #[TestWith(['reports'])]
    public function testSchemaToolDropsOnlyTheApplicationsTables(string $connection): void
    {
        class_exists(EntityManager::class) || require_once 'Doctrine/ORM/autoload.php'; // Debian's package
        $database = self::$container->get("doctrine.dbal.{$connection}_connection");
        $configuration = ORMSetup::createAttributeMetadataConfiguration([], isDevMode: true);
        PHP_VERSION_ID >= 80400 && $configuration->enableNativeLazyObjects(true);
        $tool = new SchemaTool(new EntityManager($database, $configuration));
        // Unlike an identity column, a serial one has a sequence that Doctrine sees.
        $inOtherSchema = $this->isPostgres() ? '; create schema mail create table kabar_outbox (id bigserial)' : '';
        $database->executeStatement("create table kabar_outbox_notes (id int)$inOtherSchema");
        try {
            foreach ([$tool->getUpdateSchemaSql([]), $tool->getDropDatabaseSQL()] as $statements) {
                $this->assertSame(['DROP TABLE kabar_outbox_notes'], [...preg_grep('/kabar_outbox/', $statements)]);
            }
        } finally {
            $database->executeStatement('drop table kabar_outbox_notes');
            $inOtherSchema && $database->executeStatement('drop schema mail cascade');
        }
    }

    public function testFallbackComesFromTheEnvironment(): void
    {
        $this->email->attach(str_repeat('x', 6_000_000));
        $this->sendWith(['FALLBACK_MAILER_DSN' => 'null://null']);

        $this->assertSame([], $this->rows());
        $this->expectException(TransportException::class);
        $this->send();
    }

    public function testDkimSignatureStaysUnlessItCoversOneOfKabarsHeaders(): void
    {
        openssl_pkey_export(openssl_pkey_new(), $key);
        $signer = new DkimSigner($key, 'shop.example', 'mail');
        $this->email->text('Hello')->getHeaders()->addTextHeader('X-Kabar-Reference', '7');

        foreach ([['X-Kabar-Reference'], []] as $ignored) {
            self::$container->get('app.mailer')->send($signer->sign($this->email, ['headers_to_ignore' => $ignored]));
        }

        [$kept, $removed] = $this->rows();
        $this->assertSame(['7', '7'], [$kept['reference'], $removed['reference']]);
        $this->assertStringContainsString('DKIM-Signature:', Example::mime($kept));
        $this->assertDoesNotMatchRegularExpression('/DKIM|bh=/', Example::mime($removed));
    }

    public function testRawMessageLosesOnlyKabarsHeaders(): void
    {
        $rest = "Subject: Raw\n\nX-Kabar-Kind: in the body\n";
        $raw = new RawMessage("X-Kabar-Reference:\n =?utf-8?Q?caf=C3=A9?=\n$rest");

        self::$container->get('app.mailer')->send($raw, Envelope::create($this->email));

        [$row] = $this->rows();
        $this->assertSame([['reference' => 'café'], $rest], [Example::labels($row), Example::mime($row)]);
    }

    public function testTooLargeOrMalformedMimeMessageGoesToTheFallback(): void
    {
        $fallback = $this->createMock(TransportInterface::class);
        $fallback->expects($this->exactly(4))->method('send');
        $transport = new KabarTransport($this->database, 'secret', $fallback, new NullLogger());
        $body = (new Email())->text(str_repeat('x', 500_000))->attach(str_repeat('x', 5_000_000))->getBody();

        $transport->send(new RawMessage("Order Number: 7\n\nHello"), Envelope::create($this->email));
        $transport->send(new Message($this->email->getHeaders(), $body));
        $transport->send(new Email($this->email->getHeaders(), $body));
        $transport->send((new Email($this->email->getHeaders()))->text('Not encrypted yet')->setBody($body));

        $this->assertSame([], $this->rows());
    }

    public function testRebuiltEmailKeepsARefusalOfTracking(): void
    {
        $headers = $this->email->text('Hello')->html('<p>Hello')->getHeaders();
        $headers->addTextHeader('Content-Type', 'text/html')->addTextHeader('X-Track', 'opens=false; clicks=false');

        (new KabarTransport($this->database, 'secret', null, new NullLogger()))->send($this->email);

        $this->assertSame(['X-Track' => 'opens=false; clicks=false'], $this->rows()[0]['message']['headers'] ?? []);
    }

    public function testSecondContentTypeDoesNotGarbleTheEmail(): void
    {
        $this->email->text('Hello')->html('<p>Hello')->getHeaders()->addTextHeader('Content-Type', 'text/html');

        (new KabarTransport($this->database, 'secret', null, new NullLogger()))->send($this->email);

        $this->assertSame('<p>Hello', $this->rows()[0]['message']['html']);
    }

    public function testFallbackGetsTheWholeStreamAndNoneOfKabarsHeaders(): void
    {
        $sent = null;
        $fallback = $this->createStub(TransportInterface::class);
        $fallback->method('send')->willReturnCallback(function (Email $email) use (&$sent): void {
            $sent = $email;
        });
        $this->email->text('Hello')->attach(popen('head -c 6000000 /dev/zero', 'r'), 'large.bin');
        $this->email->getHeaders()->addTextHeader('X-Kabar-Customer', 'sari@shop.example');

        (new KabarTransport($this->database, 'secret', $fallback, new NullLogger()))->send($this->email);

        $this->assertSame(6_000_000, strlen($sent->getAttachments()[0]->getBody()));
        $this->assertFalse($sent->getHeaders()->has('X-Kabar-Customer'));
    }

    public function testListenerSeesWhetherASendIsInATransaction(): void
    {
        $seen = [];
        $events = new EventDispatcher();
        $events->addListener(SentMessageEvent::class, function () use (&$seen): void {
            $seen[] = $this->database->isTransactionActive();
        });
        $transport = new KabarTransport($this->database, 'secret', null, new NullLogger(), $events);

        $transport->send($this->email->text('Hello'));
        $this->database->transactional(fn () => $transport->send($this->email));

        $this->assertSame([false, true], $seen);
    }

    public function testUnreadRowIsLoggedAfterAConsoleCommand(): void
    {
        $this->withRow(function (Closure $update): void {
            $update("created_at = '2020-01-01'");
            Example::advanceTimers(300);
            $console = new Application(self::$container->get('kernel'));
            $console->register('pay')->setCode(fn (): int => $this->database->transactional($this->send(...)) ?? 0);

            $console->doRun(new StringInput('pay'), new NullOutput());

            $this->assertStringContainsString('over five minutes: 1.', $this->log());
        });
    }

    public function testCommandWithoutEmailNeedsNoDatabaseSettings(): void
    {
        $kernel = clone self::$container->get('kernel');

        (new Application($kernel))->doRun(new StringInput('list'), new NullOutput());

        $this->assertFalse($kernel->getContainer()->initialized('doctrine.dbal.default_connection'));
    }

    protected function log(): string
    {
        return $this->log .= implode("\n", array_column(self::$container->get('app.logger')->cleanLogs(), 1));
    }

    private function pdo(): PDO
    {
        return $this->database->getNativeConnection();
    }

    private function request(string $reference): void
    {
        $this->email->text('Hello')->getHeaders()->setHeaderBody('Text', 'X-Kabar-Reference', $reference);
        $this->database->transactional($this->send(...));
        self::$container->get('kernel')->terminate(new Request(), new Response());
    }

    private function emails(): Emails
    {
        return self::$container->get('app.emails');
    }

    private function command(?string $salt = 'salt'): Command
    {
        return $this->inNewInstance(['KABAR_KEY_SALT' => $salt], fn (ContainerInterface $container): Command =>
            $container->get('console.command_loader')->get('kabar:check')->getCommand());
    }

    private function transaction(Closure $work): void
    {
        $this->database->transactional($work);
    }

    private function persistentConnection(): Connection
    {
        return DriverManager::getConnection(['persistent' => true] + $this->database->getParams());
    }

    private function sendText(): void
    {
        $this->email->text('Hello');
        $this->send();
    }

    private function send(): void
    {
        self::$container->get('app.mailer')->send($this->email);
    }

    /** @param array<string, ?string> $variables */
    private function sendWith(array $variables): void
    {
        $this->inNewInstance($variables, function (ContainerInterface $container): void {
            $container->get('app.mailer')->send($this->email);
            $container->get('app.logger')->cleanLogs();
        });
    }

    /** @param array<string, ?string> $variables the environment of a new instance of the application */
    private function inNewInstance(array $variables, Closure $work): mixed
    {
        [$before, $_ENV] = [$_ENV, $variables + $_ENV];
        try {
            $kernel = clone self::$container->get('kernel');
            $kernel->boot();
            return $work($kernel->getContainer());
        } finally {
            $_ENV = $before;
        }
    }

    /** @return list<array<string, mixed>> the payloads that this test has written */
    private function rows(): array
    {
        $query = 'select payload from kabar_outbox where id > ? order by id';
        $payloads = $this->database->fetchFirstColumn($query, [$this->lastId]);
        return array_map(fn (string $json): array => json_decode($json, true), $payloads);
    }
}
