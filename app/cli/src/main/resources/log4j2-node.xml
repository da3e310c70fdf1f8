<?xml version="1.0" encoding="UTF-8"?>
<!-- A node logs to a rolling file and keeps four older files. Warnings and errors also go to standard error, and so to a service manager's journal. -->
<Configuration status="ERROR" shutdownHook="disable">
  <Properties>
    <!-- A message may contain text from other members, whose control characters must not reach a terminal. -->
    <Property name="text">%replace{%m%notEmpty{: %throwable{short.message}}}{[\x00-\x08\x0b-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]}{?}</Property>
  </Properties>
  <Appenders>
    <Console name="stderr" target="SYSTEM_ERR">
      <ThresholdFilter level="${sys:gridspace.log.level:-WARN}"/>
      <PatternLayout pattern="%d{HH:mm:ss.SSS} %-5p %c{1}: ${text}%n"/>
    </Console>
    <RollingFile name="file" filePermissions="rw-r-----" fileName="${sys:gridspace.node.log}" filePattern="${sys:gridspace.node.log.pattern}.%i">
      <PatternLayout charset="UTF-8" pattern="%d{ISO8601} %-5p %c{1}: %enc{${text}}{CRLF}%n"/>
      <SizeBasedTriggeringPolicy size="${sys:gridspace.node.log.bytes}"/>
      <DefaultRolloverStrategy max="4" fileIndex="min"/>
    </RollingFile>
  </Appenders>
  <Loggers>
    <Logger name="org.gridspace" level="${sys:gridspace.log.level:-INFO}"/>
    <!-- Task output is shown by the program that submitted the tasks, so it is not logged here. -->
    <Logger name="org.gridspace.tasks" level="${sys:gridspace.log.level:-WARN}"/>
    <!-- See log4j2.xml for the reasons for these levels. -->
    <Logger name="org.apache.ratis" level="${sys:gridspace.raft.log.level:-OFF}"/>
    <Logger name="org.apache.ratis.server.impl.StateMachineUpdater" level="ERROR"/>
    <Logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
    <Logger name="com.sun.jini.thread.TaskManager" level="ERROR"/>
    <Root level="WARN">
      <AppenderRef ref="stderr"/>
      <AppenderRef ref="file"/>
    </Root>
  </Loggers>
</Configuration>
