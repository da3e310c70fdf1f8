<?xml version="1.0" encoding="UTF-8"?>
<!-- All logging goes to standard error; standard output is reserved for READY lines and results. -->
<!-- At the status ERROR, Log4j prints a stack trace if the host name does not resolve, although nothing uses the name. -->
<Configuration status="FATAL" shutdownHook="disable">
  <Properties>
    <!-- A message may contain text from other members, whose control characters must not reach a terminal. -->
    <Property name="text">%replace{%m%notEmpty{: %throwable{short.message}}}{[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]}{?}</Property>
  </Properties>
  <Appenders>
    <Console name="stderr" target="SYSTEM_ERR">
      <PatternLayout pattern="%d{HH:mm:ss.SSS} %-5p %c{1}: ${text}%n"/>
    </Console>
  </Appenders>
  <Loggers>
    <Logger name="org.gridspace" level="${sys:gridspace.log.level:-WARN}"/>
    <!-- Operators always need to see a service's version, and changes to the replica hosts of a space and to its relay connection. -->
    <Logger name="org.gridspace.cli.command.service.ServiceLifecycle" level="INFO"/>
    <Logger name="org.gridspace.server.host.ReplicaSetReporter" level="INFO"/>
    <Logger name="org.gridspace.tracker.relay.RelayClient" level="INFO"/>
    <!-- The owner of a worker needs to see its sandbox level, and when it runs tasks and for whom. -->
    <Logger name="org.gridspace.worker.job.TaskAdmissionPolicy" level="INFO"/>
    <Logger name="org.gridspace.lending" level="INFO"/>
    <!-- Ratis logs the normal effects of a restart as errors. Gridspace itself logs what operators need to know. -->
    <Logger name="org.apache.ratis" level="${sys:gridspace.raft.log.level:-OFF}"/>
    <Logger name="org.apache.ratis.server.impl.StateMachineUpdater" level="ERROR"/>
    <!-- Suppress the warning about a missing MAC address, which is normal in containers. -->
    <Logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
    <!-- Suppress Maven's warning about a host name that does not resolve; it needs the name only for optional locks. -->
    <Logger name="org.eclipse.aether.internal.impl.synccontext.named.DiscriminatingNameMapper" level="ERROR"/>
    <!-- Suppress the warnings that River's background tasks log during shutdown. -->
    <Logger name="com.sun.jini.thread.TaskManager" level="ERROR"/>
    <Root level="WARN">
      <AppenderRef ref="stderr"/>
    </Root>
  </Loggers>
</Configuration>
