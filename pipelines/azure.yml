# Takes a Redis change from a pull request to production. Copy this file to azure-pipelines.yml. For the setup, see docs/pipelines.md.
trigger: [main]
pr: [main] # Azure Repos ignores this trigger and needs a branch policy instead

schedules:
  - cron: "17 3 * * *"
    displayName: Nightly drift check
    branches: { include: [main] }
    always: true

# One run at a time, and none is cancelled. This needs an exclusive lock on both environments.
lockBehavior: sequential

pool: redis

variables:
  - group: redis

stages:
  - stage: preview
    condition: eq(variables['Build.Reason'], 'PullRequest')
    jobs:
      - job: preview
        steps:
          - checkout: self
            clean: false # keeps the stack state in .redisinfra
          - bash: |
              ./redisinfra preview --stack dev --markdown preview-dev.md
              ./redisinfra preview --stack prod --markdown preview-prod.md
              cat preview-dev.md preview-prod.md >preview.md
              echo "##vso[task.uploadsummary]$PWD/preview.md"
            displayName: Preview every environment
            env:
              PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
          - bash: |
              jq --null-input --rawfile text preview.md '{ comments: [{ content: $text, commentType: "text" }], status: "closed" }' |
                curl --fail --silent --show-error --output /dev/null --header "Authorization: Bearer $TOKEN" --json @- \
                  "$SYSTEM_COLLECTIONURI$SYSTEM_TEAMPROJECTID/_apis/git/repositories/$BUILD_REPOSITORY_ID/pullRequests/$SYSTEM_PULLREQUEST_PULLREQUESTID/threads?api-version=7.1"
            displayName: Comment on the pull request
            condition: and(succeeded(), eq(variables['Build.Repository.Provider'], 'TfsGit'))
            env:
              TOKEN: $(System.AccessToken)

  - stage: review # tests the pull request on a small, temporary stack
    dependsOn: []
    condition: eq(variables['Build.Reason'], 'PullRequest')
    jobs:
      - job: review
        steps:
          - checkout: self
            clean: false
          - bash: |
              ./redisinfra up --stack review --markdown summary.md
              echo "##vso[task.uploadsummary]$PWD/summary.md"
            displayName: Deploy and drill
            env:
              PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
          - bash: ./redisinfra destroy --stack review --yes --delete-data
            displayName: Destroy the review stack
            condition: always()
            env:
              PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)

  - stage: dev
    dependsOn: []
    condition: in(variables['Build.Reason'], 'IndividualCI', 'BatchedCI', 'Manual')
    jobs:
      - deployment: dev
        environment: dev
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                  clean: false
                - bash: ./redisinfra up --stack dev --skip-drills
                  displayName: Deploy
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                - bash: |
                    ./redisinfra verify --stack dev --drill graceful --drill crash --proof proof.json --markdown summary.md
                    echo "##vso[task.uploadsummary]$PWD/summary.md"
                  displayName: Run failover drills and write the proof
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                    REDISINFRA_PROOF_KEY: $(REDISINFRA_PROOF_KEY)
                - publish: proof.json
                  artifact: proof

  - stage: prod
    dependsOn: dev
    jobs:
      - deployment: prod
        environment: prod # add an approval check to this environment
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                  clean: false
                - task: DownloadPipelineArtifact@2
                  inputs: { artifact: proof, path: $(Build.SourcesDirectory) }
                - bash: ./redisinfra promote --from dev --to prod --proof proof.json
                  displayName: Check prod against the proof from dev
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                    REDISINFRA_PROOF_KEY: $(REDISINFRA_PROOF_KEY)
                - bash: |
                    ./redisinfra up --stack prod --markdown summary.md
                    echo "##vso[task.uploadsummary]$PWD/summary.md"
                  displayName: Deploy
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)

  - stage: drift
    dependsOn: []
    condition: eq(variables['Build.Reason'], 'Schedule')
    jobs:
      - job: drift
        strategy:
          matrix:
            dev: { STACK: dev }
            prod: { STACK: prod }
        steps:
          - checkout: self
            clean: false
          - bash: ./redisinfra drift --stack "$STACK"
            displayName: Check for drift
            env:
              PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
