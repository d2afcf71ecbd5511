<?php

// The Symfony program of MailboxComparison.java. Its argument is the port of the direct mail server.

declare(strict_types=1);

use Kabar\Mailer\Tests\Example;
use Symfony\Component\Mailer\Transport;
use Symfony\Component\Mime\Crypto\SMimeSigner;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Part\Multipart\AlternativePart;
use Symfony\Component\Mime\Part\TextPart;

$kabar = (require dirname(__DIR__, 6) . '/integrations/php/tests/symfony.php')->get('app.mailer');
$direct = Transport::fromDsn("smtp://127.0.0.1:$argv[1]");

$write = function (string $name, array $headers = []): Email {
    $email = (new Email())->from('Toko Sari <shop@toko.example>')->to("symfony-$name@customers.kabar.example")
        ->date(new DateTimeImmutable())->subject('ご注文')->text("See https://shop.example/p/café\n.\nFrom Sari 🌸 \n");
    foreach (['Message-ID' => "symfony-$name@toko.example"] + $headers as $header => $value) {
        $email->getHeaders()->addHeader($header, $value);
    }
    return $email;
};
$calendar = new TextPart("BEGIN:VCALENDAR\r\nVERSION:2.0\r\nMETHOD:REQUEST\r\nEND:VCALENDAR\r\n", subtype: 'calendar');
$calendar->getHeaders()->addParameterizedHeader('Content-Type', 'text/calendar', ['method' => 'REQUEST']);
$signer = new SMimeSigner(getenv('SHOP_FOLDER') . '/certificate.pem', getenv('SHOP_FOLDER') . '/key.pem');
$own = ['X-PM-Message-Stream' => 'orders', 'X-PM-Tag' => 'receipt', 'List-Id' => '<orders.toko.example>'];

$emails = [
    $write('contact')->from('Ani Wijaya <ani@visitor.example>'),
    $write('billing')->from('Billing <billing@toko.example>')->attach(Example::PDF, '請求書.pdf'),
    $write('copies')->cc('Budi <budi@customers.kabar.example>')->bcc('archive@toko.example'),
    $write('headers', $own + ['X-Kabar-Reference' => 'S-1']),
    $write('invitation')->setBody(new AlternativePart(new TextPart('Join us'), $calendar)),
    $write('plain'),
    $signer->sign($write('signed')->html('<a href="https://shop.example">Shop</a>')->attach(Example::PDF, 'a.pdf')),
];
foreach ($emails as $email) {
    $email->toString(); // fixes the MIME boundaries
    $direct->send($email);
    $kabar->send($email);
}
