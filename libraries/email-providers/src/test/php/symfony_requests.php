<?php

// Prints an email as Symfony writes it, and the request that each of its transports makes for it.

declare(strict_types=1);

use AsyncAws\Ses\SesClient;
use Symfony\Component\HttpClient\MockHttpClient;
use Symfony\Component\HttpClient\Response\MockResponse;
use Symfony\Component\Mailer\Bridge\Amazon\Transport\SesHttpAsyncAwsTransport;
use Symfony\Component\Mailer\Bridge\Postmark\Transport\PostmarkApiTransport;
use Symfony\Component\Mailer\Bridge\Sendgrid\Transport\SendgridApiTransport;
use Symfony\Component\Mailer\Header\MetadataHeader;
use Symfony\Component\Mailer\Header\TagHeader;
use Symfony\Component\Mime\Email;

foreach (['HttpClient', 'Mailer/Bridge/Amazon', 'Mailer/Bridge/Postmark', 'Mailer/Bridge/Sendgrid'] as $component) {
    require_once "Symfony/Component/$component/autoload.php";
}

$transports = [
    'postmark' => fn (MockHttpClient $http) => new PostmarkApiTransport('token', $http),
    'sendgrid' => fn (MockHttpClient $http) => new SendgridApiTransport('key', $http),
    'ses' => fn (MockHttpClient $http) => new SesHttpAsyncAwsTransport(
        new SesClient(['accessKeyId' => 'test', 'accessKeySecret' => 'secret'], httpClient: $http),
    ),
];
$result = [];
foreach ($transports as $name => $transport) {
    $email = (new Email())->from('billing@toko.example')->to('ani@example.com')->subject('Halo')->text('Halo')
        ->replyTo('help@toko.example', 'budi@example.com');
    $email->getHeaders()
        ->add(new TagHeader($name === 'sendgrid' ? 'confirmation' : 'Bestätigung der Bestellung'))
        ->add(new MetadataHeader('orderId', '1042'))
        ->add(new MetadataHeader('shop', $name === 'ses' ? 'Teehaus' : 'Teehaus "Grüße", Köln'));
    if ($name === 'sendgrid') {
        $email->getHeaders()->add(new TagHeader('second'));
    }
    $response = new MockResponse(
        '{"MessageID": "m-1", "MessageId": "m-1"}',
        ['http_code' => $name === 'sendgrid' ? 202 : 200, 'response_headers' => ['X-Message-Id: m-1']],
    );
    $transport(new MockHttpClient($response))->send($email);
    $result[$name] = ['mime' => $email->toString(), 'request' => json_decode($response->getRequestOptions()['body'])];
}
echo json_encode($result, JSON_THROW_ON_ERROR);
