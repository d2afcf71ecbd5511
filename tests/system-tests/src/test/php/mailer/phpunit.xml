<?xml version="1.0" encoding="UTF-8"?>
<phpunit bootstrap="tests.php" cacheResult="false" failOnWarning="true" failOnEmptyTestSuite="true">
	<!-- Each framework needs a process of its own. -->
	<testsuites>
		<testsuite name="laravel">
			<directory>.</directory>
			<exclude>SymfonyTest.php</exclude>
		</testsuite>
		<testsuite name="symfony">
			<file>SymfonyTest.php</file>
		</testsuite>
	</testsuites>
</phpunit>
