<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Doctrine\DBAL\Configuration;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\DriverManager;
use Doctrine\DBAL\Tools\DsnParser;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\DependencyInjection\Reference;
use Symfony\Component\HttpKernel\Bundle\Bundle;

/** Stands in for Doctrine's bundle, which Debian does not have. Both connections go to the same database. */
final class DoctrineBundle extends Bundle implements CompilerPassInterface
{
    private const CONNECTIONS = [
        'default' => 'doctrine.dbal.default_connection',
        'reports' => 'doctrine.dbal.reports_connection',
    ];

    public function build(ContainerBuilder $container): void
    {
        $drivers = ['mysql' => 'pdo_mysql', 'postgresql' => 'pdo_pgsql'];
        $url = (new DsnParser($drivers))->parse(getenv('KABAR_TEST_DATABASE_URL'));
        $container->setParameter('doctrine.connections', self::CONNECTIONS);
        foreach (self::CONNECTIONS as $id) {
            $container->register("$id.configuration", Configuration::class);
            $container->register($id, Connection::class)->setFactory([DriverManager::class, 'getConnection'])
                ->setArguments([$url, new Reference("$id.configuration")])->setPublic(true);
        }
        $container->addCompilerPass($this);
    }

    public function process(ContainerBuilder $container): void
    {
        foreach ($container->findTaggedServiceIds('doctrine.dbal.schema_filter') as $filter => $tags) {
            foreach ($tags as $tag) {
                $container->getDefinition(self::CONNECTIONS[$tag['connection'] ?? 'default'] . '.configuration')
                    ->addMethodCall('setSchemaAssetsFilter', [new Reference($filter)]);
            }
        }
    }
}
