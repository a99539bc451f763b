@echo off
rem Starts Futago with the Java that came with it, or else with a Java 25 or later: FUTAGO_JAVA_HOME, JAVA_HOME, then the PATH.
setlocal disabledelayedexpansion
rem By its short name: Java reads its arguments in the code page, and ends a class path's entry at a semicolon.
for %%d in ("%~dp0lib") do set "jars=%%~sd\*"
set "options=-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m --enable-native-access=ALL-UNNAMED"
for %%d in ("%~dp0runtime") do set "runtime=%%~sd"
for %%j in (java.exe) do set "on_path=%%~dp$PATH:j"
rem A pipe from a program that does not exist would end this script.
for %%j in ("%runtime%\bin\java.exe" "%FUTAGO_JAVA_HOME%\bin\java.exe" "%JAVA_HOME%\bin\java.exe" "%on_path%java.exe") do if exist "%%~j" (
  %%j -version 2>&1 | findstr /r /c:"version .2[5-9]" /c:"version .[3-9][0-9]" >nul && set "java=%%~j" && goto start
)
if not exist "%runtime%" goto no_java
rem The included Java might not start if its path has a semicolon or characters that the code page lacks.
call :cannot_load
goto failed
:no_java
echo futago: Java 25 or later was not found. Install a JDK 25, or set FUTAGO_JAVA_HOME to one. 1>&2
:failed
rem Seen also after a double click.
pause
exit /b 1

:start
if not "%~1"=="" goto console
call :is_double_click
if errorlevel 1 goto console
rem The window alone: the console goes, so what is wrong has to be said before.
call :is_loadable
if errorlevel 1 goto failed
start "" "%java:~0,-4%w.exe" %options% -cp "%jars%" futago.app.Futago
exit /b 0

:console
"%java%" %options% -cp "%jars%" futago.app.Futago %*
set "status=%errorlevel%"
if "%status%"=="1" call :is_loadable
exit /b %status%

rem Then cmd was started for this file.
:is_double_click
setlocal enabledelayedexpansion
set "line=-!cmdcmdline!"
if "!line:futago.cmd=!"=="!line!" exit /b 1
exit /b 0

rem Not every drive has short names.
:is_loadable
"%java%" --dry-run -cp "%jars%" futago.app.Futago >nul 2>&1
if not errorlevel 1 exit /b 0
:cannot_load
echo futago: Java cannot load Futago from "%jars%". Unpack the whole archive into a folder with a plain name, such as C:\futago. 1>&2
rem In the archive this file has the Japanese code page.
chcp | findstr 932 >nul
if errorlevel 1 exit /b 1
echo futago: Java が "%jars%" から Futago を読み込めません。C:\futago のような英数字だけのフォルダーに、アーカイブ全体を展開してください。 1>&2
exit /b 1
