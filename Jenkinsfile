pipeline {
  agent any

  options {
    timeout(time: 90, unit: 'MINUTES')
    disableConcurrentBuilds()
    buildDiscarder(logRotator(numToKeepStr: '20'))
  }

  stages {
    // both test commands; the agent is root or has Chromium, its driver and Redis
    stage('Tests') {
      steps {
        sh 'git clean -fdxq && .ci/run'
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
