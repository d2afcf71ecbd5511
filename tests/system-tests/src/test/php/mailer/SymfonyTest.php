<?php

declare(strict_types=1);

namespace Kabar\SystemTests;

use App\Mail\KabarTransport;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\Exception as DatabaseException;
use PHPUnit\Framework\TestCase;
use Psr\Container\ContainerInterface;
use Psr\Log\NullLogger;
use Symfony\Bridge\Twig\Mime\TemplatedEmail;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Message;

/** What differs from LaravelTest: the container, Twig and Doctrine. */
final class SymfonyTest extends TestCase
{
    private static ContainerInterface $container;

    private Connection $database;
    private Email $email;
    private int $lastId;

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

    public function testTemplatedEmailIsInsertedOnlyByACommit(): void
    {
        $this->email->htmlTemplate('welcome.html.twig')->context(['name' => 'Sari'])
            ->embedFromPath(Example::LOGO, 'logo');

        $this->database->beginTransaction();
        $this->send();
        $this->database->rollBack();
        $this->database->transactional($this->send(...));

        $this->assertCount(1, $rows = $this->rows());
        $id = $rows[0]['attachments'][0]['contentId'];
        $this->assertSame("<img src=\"cid:$id\"><p>Dear Sari,</p>\n", $rows[0]['message']['html']);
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

        $this->assertSame(['Second'], array_column(array_column($this->rows(), 'message'), 'text'));
    }

    public function testMimeMessageGoesToTheFallback(): void
    {
        $fallback = $this->createMock(TransportInterface::class);
        $fallback->expects($this->exactly(3))->method('send');
        $transport = new KabarTransport($this->database, 'secret', $fallback, new NullLogger());
        $body = (new Email())->text('Signed')->getBody();

        $transport->send(new Message($this->email->getHeaders(), $body));
        $transport->send(new Email($this->email->getHeaders(), $body));
        $transport->send((new Email($this->email->getHeaders()))->text('Not encrypted yet')->setBody($body));

        $this->assertSame([], $this->rows());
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

    private function send(): void
    {
        self::$container->get('app.mailer')->send($this->email);
    }

    /** @return list<array<string, mixed>> the payloads that this test has written */
    private function rows(): array
    {
        $payloads = $this->database->fetchFirstColumn('select payload from kabar_outbox where id > ?', [$this->lastId]);
        return array_map(fn (string $json): array => json_decode($json, true), $payloads);
    }
}
