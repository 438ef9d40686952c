<?xml version="1.0" encoding="UTF-8"?>
<server>
  <variable name="justonce.http.threads" defaultValue="512"/>

  <!-- enough for all requests that run, wait or have a slow caller, and for the rest: the server's own
       choice follows the number of processors, and would let health and reads wait behind them -->
  <executor coreThreads="${justonce.http.threads}"/>
  <!-- the application decompresses request bodies itself: bounded, and after their fingerprint was taken -->
  <!-- an idle connection stays longer than common load balancers keep theirs, which is 60 s: whoever closes first must be the client -->
  <httpOptions id="defaultHttpOptions" removeServerHeader="true" AutoDecompression="false" persistTimeout="75s"/>
  <!-- once a second: after a kill, the port may not be free at once -->
  <tcpOptions id="defaultTCPOptions" portOpenRetries="10"/>

  <!-- nobody in front of the server is trusted to speak for its callers -->
  <httpDispatcher trustedHeaderOrigin="none" enableWelcomePage="false"/>
  <!-- like health: whoever reaches this endpoint may read them -->
  <mpMetrics authentication="false"/>
  <!-- where no page of the application answers, the server says no more than that: it would tell of its classes and files -->
  <webContainer disableXPoweredBy="true" displayTextWhenNoErrorPageDefined="This request cannot be answered."
                displayCustomizedExceptionText="This request cannot be answered."/>
  <!-- the server marks its errors by it for a proxy of its own kind -->
  <headers id="answers">
    <remove>$WSEP</remove>
  </headers>
</server>
