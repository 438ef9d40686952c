pipeline {
  agent any

  options {
    timeout(time: 4, unit: 'HOURS')
    disableConcurrentBuilds()
    buildDiscarder(logRotator(numToKeepStr: '20'))
  }

  triggers {
    cron('H 1 * * *')
  }

  stages {
    // the agent has JDK 25 and Node.js 26, and is root or has Chromium, its driver, hledger and Redis
    stage('Tests') {
      steps {
        sh 'git clean -fdxq && .ci/run'
      }
    }
    stage('Nightly proof') {
      when {
        triggeredBy 'TimerTrigger'
      }
      steps {
        sh '.ci/run proof'
      }
    }
  }

  post {
    always {
      junit allowEmptyResults: false, testResults: 'target/*-reports/TEST-*.xml'
      archiveArtifacts artifacts: 'target/justonce.war,target/screenshots/*.png', allowEmptyArchive: true
    }
  }
}
