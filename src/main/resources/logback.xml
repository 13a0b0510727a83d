<configuration>
  <conversionRule conversionWord="fault" class="dev.darm.node.BriefDiskFaults"/>
  <!-- One line an event on standard output; systemd and `./darm logs` keep it. Set DARM_LOG_LEVEL to see more. -->
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{36} %X{akkaSource} - %msg%n%fault</pattern>
    </encoder>
  </appender>
  <logger name="akka" level="${DARM_AKKA_LOG_LEVEL:-WARN}"/>
  <!-- says for every look at /ready why a node is not; the answer has the reason -->
  <logger name="akka.management.internal.HealthChecksImpl" level="ERROR"/>
  <logger name="akka.cluster.Cluster" level="INFO"/>
  <!-- Akka names the logger of an actor by who asks for it first, which may be Akka itself -->
  <logger name="akka.actor.ActorCell" level="${DARM_LOG_LEVEL:-INFO}"/>
  <!-- a line for each message that was still meant for the process before this one -->
  <logger name="akka.remote.artery.compress.InboundActorRefCompression" level="ERROR"/>
  <!-- tells each call of a tool; what went wrong is in its answer -->
  <logger name="io.modelcontextprotocol" level="ERROR"/>
  <!-- it looks for a graphics card that it is not going to use -->
  <logger name="ai.djl" level="ERROR"/>
  <!-- a line of a .darmignore that is no pattern is told of without a stack trace -->
  <logger name="org.eclipse.jgit" level="OFF"/>
  <root level="${DARM_LOG_LEVEL:-INFO}">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
