@echo off
rem The Gridspace launcher for Windows. Runs from bin\ of an unpacked archive or from a built source checkout. Requires Java 25 or later in JAVA_HOME or on the PATH.
setlocal
set "dist=%~dp0app\cli\target\dist"
if exist "%~dp0..\lib\" set "dist=%~dp0.."
if not exist "%dist%\lib\" goto unbuilt

set "java=java.exe"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java.exe"
if defined JAVA_HOME if not exist "%java%" goto nojava
if not defined JAVA_HOME for %%j in (java.exe) do if "%%~$PATH:j"=="" goto nojava

rem Short-lived commands use only the C1 compiler, which compiles faster than the optimizing compiler.
set "more=-XX:TieredStopAtLevel=1"
for %%c in (tracker space worker demo console) do if "%~1"=="%%c" set "more="
if "%~1"=="node" set "more=-Xms16m -XX:MinHeapFreeRatio=20 -XX:MaxHeapFreeRatio=40 -XX:-ShrinkHeapInSteps"
if "%~1"=="run" set "more=--add-opens java.base/java.util.concurrent=ALL-UNNAMED -XX:+EnableDynamicAgentLoading"

rem Without these options, Java prints warnings about Netty and Ratis.
set "quiet=-Dsun.misc.unsafe.memory.access=allow --enable-native-access=ALL-UNNAMED -XX:+IgnoreUnrecognizedVMOptions --enable-final-field-mutation=ALL-UNNAMED"

"%java%" %quiet% -XX:-UsePerfData -XX:MetaspaceSize=64m %more% "-Dgridspace.sandbox.image=%dist%\runtime-image" -cp "%dist%\lib\*" org.gridspace.console.Gridspace %*
exit /b %errorlevel%

:unbuilt
echo gridspace: this checkout has not been built; build it in a POSIX shell such as WSL, or use the release archive instead 1>&2
exit /b 1

:nojava
echo gridspace: Java 25 or later is required; if it is already installed, set JAVA_HOME 1>&2
exit /b 1
