@echo off
rem The launcher for Windows: in bin\ of an unpacked archive, or in a source checkout that is built. It needs a Java 17 or later, in JAVA_HOME or on the path.
setlocal
set "dist=%~dp0app\cli\target\dist"
if exist "%~dp0..\lib\" set "dist=%~dp0.."
if not exist "%dist%\lib\" goto unbuilt

set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java.exe"
if defined JAVA_HOME if not exist "%java%" goto nojava
if not defined JAVA_HOME for %%j in (java.exe) do if "%%~$PATH:j"=="" goto nojava

rem What asks a question and ends is compiled quickly rather than well.
set "more=-XX:TieredStopAtLevel=1"
for %%c in (tracker space worker demo console) do if "%~1"=="%%c" set "more="
if "%~1"=="node" set "more=-Xms16m -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps"
if "%~1"=="run" set "more=--add-opens java.base/java.util.concurrent=ALL-UNNAMED -XX:+EnableDynamicAgentLoading"

rem Java 24 and later warn about Netty and Ratis without these. Older ones accept or ignore them.
set "quiet=-Dsun.misc.unsafe.memory.access=allow --enable-native-access=ALL-UNNAMED -XX:+IgnoreUnrecognizedVMOptions --enable-final-field-mutation=ALL-UNNAMED"

"%java%" %quiet% -XX:-UsePerfData -XX:MetaspaceSize=64m %more% "-Dgridspace.sandbox.image=%dist%\runtime-image" -cp "%dist%\lib\*" org.gridspace.console.Gridspace %*
exit /b %errorlevel%

:unbuilt
echo gridspace: this checkout isn't built, which takes a POSIX shell such as WSL's; or unpack the archive, which needs none 1>&2
exit /b 1

:nojava
echo gridspace: Java 17 or later is needed; set JAVA_HOME if it is in an unusual place 1>&2
exit /b 1
