<?xml version="1.0" encoding="UTF-8"?>
<server>
  <!-- simple for people, json for collectors: one object a line, whatever an exception says -->
  <variable name="justonce.log.format" defaultValue="simple"/>

  <!-- not told: what follows on a failed delivery, which the application tells of in one line: the session begins anew (AMQ212009); the broker
       moves the message to the dead letters, with all that its sender has written on it (AMQ222149). What anybody can ask for: a path without
       a file (SRVE0190E), or a wrong one (SRVE0315E); of real failures the application tells itself. And that server.xml has chosen which archives
       have beans (CWOWB1009W) -->
  <!-- Also hidden is what the server says of each connection and probe in an outage, which the application logs once, with its cause:
       a broken connection (J2CA0056I, J2CA1004I, DSRA0180W, AMQ152004), a commit without a response (WTRN0075W), EclipseLink's copy of an
       exception that it throws (CWWJP9991W), a new file in logs/ffdc (FFDC1015I), and a health check that is down (CWMMH0052W).
       WLTC0017E only says that an EJB has thrown an exception, such as the rejection of a malformed webhook -->
  <logging messageFormat="${justonce.log.format}" consoleFormat="${justonce.log.format}"
           hideMessage="AMQ212009,AMQ222149,SRVE0190E,SRVE0315E,CWOWB1009W,J2CA0056I,J2CA1004I,DSRA0180W,AMQ152004,WTRN0075W,CWWJP9991W,FFDC1015I,CWMMH0052W,WLTC0017E"/>
</server>
