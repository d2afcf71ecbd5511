<?php

// Boots a Symfony application on KABAR_TEST_DATABASE_URL, and returns its container.

declare(strict_types=1);

use Kabar\Mailer\Emails;
use Kabar\Mailer\KabarMailerBundle;
use Kabar\Mailer\Tests\DoctrineBundle;
use Kabar\Mailer\Tests\TemplateLabels;
use Symfony\Bundle\FrameworkBundle\FrameworkBundle;
use Symfony\Bundle\TwigBundle\TwigBundle;
use Symfony\Component\Config\Loader\LoaderInterface;
use Symfony\Component\DependencyInjection\ContainerBuilder;
use Symfony\Component\ErrorHandler\BufferingLogger;
use Symfony\Component\HttpKernel\Kernel;

require_once __DIR__ . '/autoload.php';
if (!class_exists(TwigBundle::class)) { // Debian's packages
    class_exists(Composer\InstalledVersions::class) || require_once 'Composer/InstalledVersions.php';
    require_once 'Doctrine/DBAL/autoload.php';
    require_once 'Symfony/Bundle/FrameworkBundle/autoload.php';
    require_once 'Symfony/Bundle/TwigBundle/autoload.php';
    require_once 'Symfony/Component/Console/autoload.php';
    require_once 'Symfony/Component/Mailer/autoload.php';
}
require_once __DIR__ . '/DoctrineBundle.php';
require_once __DIR__ . '/TemplateLabels.php';

$_ENV['APP_SECRET'] = 'secret';

$kernel = new class ('prod', false) extends Kernel {
    public function registerBundles(): iterable
    {
        return [new FrameworkBundle(), new TwigBundle(), new DoctrineBundle(), new KabarMailerBundle()];
    }

    public function getProjectDir(): string
    {
        return getenv('SHOP_FOLDER');
    }

    protected function getContainerClass(): string
    {
        return 'ShopContainer';
    }

    public function registerContainerConfiguration(LoaderInterface $loader): void
    {
        $loader->load(function (ContainerBuilder $container): void {
            $container->loadFromExtension('framework', [
                'secret' => '%env(APP_SECRET)%',
                'http_method_override' => false,
                'php_errors' => ['log' => false],
                'mailer' => ['dsn' => 'kabar://default'],
            ]);
            $container->loadFromExtension('twig', ['default_path' => __DIR__ . '/views']);
            $container->register('logger', BufferingLogger::class);
            $container->setAlias('app.logger', 'logger')->setPublic(true);
            $container->setAlias('app.emails', Emails::class)->setPublic(true);
            $container->loadFromExtension('kabar_mailer', ['labels' => TemplateLabels::class]);
            $container->register(TemplateLabels::class);
            $container->setAlias('app.mailer', 'mailer')->setPublic(true);
        });
    }
};
$kernel->boot();

return $kernel->getContainer();
