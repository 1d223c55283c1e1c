<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} [%thread] %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- Of nodes in the test's JVM. -->
  <appender name="nodes" class="ch.qos.logback.core.FileAppender">
    <file>target/nodes-${ftq.jvm:-1}.log</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.ftqueue.node" level="INFO" additivity="false">
    <appender-ref ref="nodes"/>
  </logger>
  <logger name="org.apache.ratis" level="ERROR" additivity="false">
    <appender-ref ref="nodes"/>
  </logger>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
