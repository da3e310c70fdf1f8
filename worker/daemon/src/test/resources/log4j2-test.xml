<?xml version="1.0" encoding="UTF-8"?>
<!-- A program's own, which its tasks are to follow. -->
<Configuration status="ERROR">
  <Appenders>
    <Console name="out"><PatternLayout pattern="%-5p %c{1}: %m%notEmpty{: %throwable{short.message}}%n"/></Console>
  </Appenders>
  <Loggers>
    <Root level="WARN"><AppenderRef ref="out"/></Root>
  </Loggers>
</Configuration>
