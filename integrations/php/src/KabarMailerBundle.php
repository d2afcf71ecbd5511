<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use SensitiveParameter;
use Symfony\Component\Config\Definition\Configurator\DefinitionConfigurator;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\ContainerInterface;
use Symfony\Component\DependencyInjection\Definition;
use Symfony\Component\DependencyInjection\Exception\InvalidArgumentException;
use Symfony\Component\DependencyInjection\Loader\Configurator\ContainerConfigurator;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\HttpKernel\Bundle\AbstractBundle;
use Symfony\Component\Mailer\Transport;
use Symfony\Component\Mailer\Transport\TransportInterface;

/** Registers the DSN kabar://default in Symfony. Flex finds this class by its name and its place. */
final class KabarMailerBundle extends AbstractBundle
{
    public function build(ContainerBuilder $container): void
    {
        $container->addCompilerPass(new SchemaFilter(), priority: 1); // before DoctrineBundle collects the filters
    }

    public function configure(DefinitionConfigurator $definition): void
    {
        $settings = $definition->rootNode()->children();
        $settings->scalarNode('connection')->defaultValue('default')->info("The name of Doctrine's connection");
        $settings->scalarNode('fallback')->defaultValue('%env(default::FALLBACK_MAILER_DSN)%')->info('A DSN');
        $settings->scalarNode('key_salt')->defaultValue('%env(default::KABAR_KEY_SALT)%');
        $settings->scalarNode('labels')->defaultNull()->info('The id of an invokable service');
    }

    /** @param array<string, ?string> $config */
    public function loadExtension(array $config, ContainerConfigurator $container, ContainerBuilder $builder): void
    {
        $database = new Reference("doctrine.dbal.{$config['connection']}_connection");
        $outbox = new Definition(Outbox::class, [$database]);
        $builder->register(Emails::class)->addArgument($outbox);
        $builder->register(CheckCommand::class)->addTag('console.command')
            ->setArguments([new Reference(Monitor::class), $config['key_salt']]);
        // A tagged listener would make every command need the database's settings, even while an image is built.
        $builder->register(Monitor::class)->setArguments([$outbox, new Reference('logger')])
            ->addMethodCall('listenTo', [new Reference('event_dispatcher')]);
        $builder->register(KabarTransport::class)->addTag('mailer.transport_factory')->setArguments([
            $database,
            (new Definition('string', [$config['key_salt'], new Reference('service_container')]))
                ->setFactory([self::class, 'salt']),
            (new Definition(TransportInterface::class, [$config['fallback']]))->setFactory([self::class, 'fallback']),
            new Reference('logger'),
            new Reference('event_dispatcher'),
            $config['labels'] ? new Reference($config['labels']) : null,
            '$monitor' => new Reference(Monitor::class),
        ]);
    }

    /** @internal Never throws, because a missing salt must not cost an email. CheckCommand reports it. */
    public static function salt(#[SensitiveParameter] ?string $salt, ContainerInterface $container): string
    {
        try {
            return $salt ?? (string) $container->getParameter('kernel.secret');
        } catch (InvalidArgumentException) {
            return ''; // since Symfony 7.2, an application needs no secret
        }
    }

    /** @internal Has no dispatcher, because the listeners have already rendered and signed the email. */
    public static function fallback(#[SensitiveParameter] ?string $dsn): ?TransportInterface
    {
        return $dsn ? Transport::fromDsn($dsn) : null;
    }
}
