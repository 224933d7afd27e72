<?xml version="1.0" encoding="UTF-8"?>
<!-- One readable line per event, on standard error. LEME_LOG_LEVEL=DEBUG says more. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.leme" level="${LEME_LOG_LEVEL:-INFO}"/>
  <!-- Ratis warns of every lost connection, and repeats its errors. -->
  <appender name="ratis" class="io.leme.store.cli.RatisErrorAppender"/>
  <logger name="org.apache.ratis" level="${LEME_RATIS_LOG_LEVEL:-ERROR}" additivity="false">
    <appender-ref ref="ratis"/>
  </logger>
  <!-- Its only warning is that the thread that replicates to a follower has died. -->
  <logger name="org.apache.ratis.server.leader.LogAppenderDaemon" level="${LEME_RATIS_LOG_LEVEL:-WARN}"/>
  <!-- What these warn of, strangers have sent: no frame, a message too long. They are answered. -->
  <logger name="io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <logger name="io.grpc.netty.NettyServerStream" level="ERROR"/>
  <logger name="com.linecorp.armeria.internal.common.AbstractHttp2ConnectionHandler" level="ERROR"/>
  <!-- Warns when a certificate takes the place of another of the same name. -->
  <logger name="io.micrometer.core.instrument.MeterRegistry" level="ERROR"/>
  <!-- Warns on a machine with nothing but loopback, where random bytes do as well for the ids of channels. -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
