<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests see what this library logs, and what ends a start. What frameworks say of links
	that tests break on purpose would hide it. -->
<configuration>
	<appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
		<encoder>
			<pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{36} : %msg%n%ex{10}</pattern>
		</encoder>
	</appender>
	<logger name="dev.viewstamped" level="INFO"/>
	<logger name="dev.viewstamped.internal.transport" level="WARN"/>
	<root level="ERROR">
		<appender-ref ref="CONSOLE"/>
	</root>
</configuration>
