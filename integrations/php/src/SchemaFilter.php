<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Doctrine\DBAL\Schema\AbstractAsset;
use Symfony\Component\DependencyInjection\Compiler\CompilerPassInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;

/** @internal Hides kabar_outbox and its sequence from Doctrine's schema tools, which drop what no entity maps. */
final class SchemaFilter implements CompilerPassInterface
{
    /** Registers the filter for every connection, because several may reach the mailer's database. */
    public function process(ContainerBuilder $container): void
    {
        $filter = $container->register(self::class, self::class);
        $hasBundle = $container->hasParameter('doctrine.connections'); // an application can use DBAL without it
        foreach ($hasBundle ? array_keys($container->getParameter('doctrine.connections')) : [] as $name) {
            $filter->addTag('doctrine.dbal.schema_filter', ['connection' => $name]);
        }
    }

    public function __invoke(string|AbstractAsset $asset): bool
    {
        return !preg_match('/(^|\.)kabar_outbox(_id_seq\d*)?$/', is_string($asset) ? $asset : $asset->getName());
    }
}
