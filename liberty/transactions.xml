<?xml version="1.0" encoding="UTF-8"?>
<server>
  <!-- below justonce.db.abandon.timeout, so that a live server always ends its own transactions -->
  <variable name="justonce.transaction.timeout" defaultValue="30s"/>
  <!-- no heuristic hazard: the data source is not XA, so no other resource may commit with it -->
  <transaction totalTranLifetimeTimeout="${justonce.transaction.timeout}" propogatedOrBMTTranLifetimeTimeout="${justonce.transaction.timeout}"
               clientInactivityTimeout="${justonce.transaction.timeout}" acceptHeuristicHazard="false"/>
</server>
