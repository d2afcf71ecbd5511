<configuration>
	<appender name="console" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSS,UTC}Z %-5level %logger{30} - %msg%n</pattern>
		</encoder>
	</appender>
	<logger name="kafka" level="INFO"/>
	<logger name="org.apache.kafka" level="INFO"/>
	<logger name="org.apache.kafka.common.config" level="WARN"/>
	<logger name="kafka.server.KafkaConfig" level="WARN"/>
	<root level="WARN">
		<appender-ref ref="console"/>
	</root>
</configuration>
