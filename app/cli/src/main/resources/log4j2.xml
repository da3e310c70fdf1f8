<?xml version="1.0" encoding="UTF-8"?>
<!-- Everything goes to standard error: standard output carries READY lines and results only. -->
<Configuration status="ERROR" shutdownHook="disable">
  <Appenders>
    <Console name="stderr" target="SYSTEM_ERR">
      <PatternLayout pattern="%d{HH:mm:ss.SSS} %-5p %c{1}: %m%notEmpty{: %throwable{short.message}}%n"/>
    </Console>
  </Appenders>
  <Loggers>
    <Logger name="org.gridspace" level="${sys:gridspace.log.level:-WARN}"/>
    <!-- Who keeps a space is what its operator wants to know in any case. -->
    <Logger name="org.gridspace.server.host.Keepers" level="INFO"/>
    <Logger name="org.gridspace.tracker.relay.RelayLine" level="INFO"/>
    <!-- And who lends a machine, to whom and when. -->
    <Logger name="org.gridspace.lending" level="INFO"/>
    <!-- Ratis calls errors what every restart brings along; what an operator must know of it, Gridspace says. -->
    <Logger name="org.apache.ratis" level="${sys:gridspace.raft.log.level:-OFF}"/>
    <Logger name="org.apache.ratis.server.impl.StateMachineUpdater" level="ERROR"/>
    <!-- A container without a network card is no news. -->
    <Logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
    <!-- River's tasks complain when they are late for the end of the process. -->
    <Logger name="com.sun.jini.thread.TaskManager" level="ERROR"/>
    <Root level="WARN">
      <AppenderRef ref="stderr"/>
    </Root>
  </Loggers>
</Configuration>
