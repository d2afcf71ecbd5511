<!-- The command speaks in sentences of its own; libraries are heard only in need. -->
<configuration>
	<statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
	<appender name="console" class="ch.qos.logback.core.ConsoleAppender">
		<target>System.err</target>
		<encoder>
			<pattern>%-5level %logger{30} - %msg%n</pattern>
		</encoder>
	</appender>
	<logger name="org.apache.kafka.clients.NetworkClient" level="OFF"/>
	<root level="ERROR">
		<appender-ref ref="console"/>
	</root>
</configuration>
