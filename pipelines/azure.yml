# Takes a Redis change from a pull request through dev and staging to production, with the Pulumi CLI.
# Copy this file to azure-pipelines.yml, and set up the variable groups and service connections as RedisInfra's docs/how-to/pipelines.md describes.
# Each stage has a group and a connection of its own. Their checks keep other branches out, because a branch can edit this file.
trigger: [main]
pr: [main] # Azure Repos ignores this trigger and needs a branch policy instead

schedules:
  - cron: "17 3 * * *"
    displayName: Nightly drift check and test restore
    branches: { include: [main] }
    always: "true"

# Deployments run one at a time, and none is cancelled. This needs an exclusive lock on each environment.
lockBehavior: sequential

parameters:
  - name: previews
    type: object
    default:
      - { stack: dev, access: redis-dev-preview, pool: DEV_POOL }
      - { stack: staging, access: redis-staging-preview, pool: PREVIEW_POOL }
      - { stack: prod, access: redis-prod-preview, pool: PREVIEW_POOL }
  - name: driftChecks
    type: object
    default:
      # With a self-hosted DEV_POOL, dev outlives its job. Then add: { stack: dev, access: redis-dev, pool: DEV_POOL }
      - { stack: staging, access: redis-staging, pool: STAGING_POOL }
      - { stack: prod, access: redis-prod-drift, pool: PROD_POOL }

variables:
  # "Azure Pipelines" is Microsoft's hosted pool. Name a Linux pool of your own where the hosted agents cannot reach the deployment.
  DEV_POOL: Azure Pipelines
  PREVIEW_POOL: Azure Pipelines
  STAGING_POOL: Azure Pipelines
  PROD_POOL: Azure Pipelines
  KUBECONFIG: $(Agent.TempDirectory)/kubeconfig
  DOTNET_SDK: 11.0.x
  DOTNET_CLI_USE_MSBUILD_SERVER: "false" # jobs on one self-hosted machine would share the server, which ends with the job that started it
  INSTALL_PULUMI: |
    set -euo pipefail
    command -v pulumi || curl --fail --silent --show-error --location https://get.pulumi.com | sh -s -- --version 3.284.0
    echo "##vso[task.prependpath]$HOME/.pulumi/bin"
  # The image for scheduled backups. Its tag changes only with RedisInfra. After an upgrade, run the command yourself and commit the stack files,
  # or the proof and the drift check fail. For a registry outside Azure, add its login.
  PUSH_IMAGE: |
    set -euo pipefail
    [[ -n ${VERIFIER_REPOSITORY:-} ]] || exit 0
    [[ $VERIFIER_REPOSITORY != *.azurecr.io/* ]] || az account get-access-token --scope https://containerregistry.azure.net/.default --output none
    ./redisinfra image --stack "$0" --repository "$VERIFIER_REPOSITORY"
  # A secret variable keeps no line breaks, so KUBECONFIG_TEXT may be base64. Any other text is written as it is.
  WRITE_KUBECONFIG: |
    set -euo pipefail
    umask 077
    if [[ ${KUBECONFIG_TEXT:-} == apiVersion:* && $KUBECONFIG_TEXT != *$'\n'* ]]; then
      echo "##vso[task.logissue type=error]KUBECONFIG_TEXT has lost its line breaks. Set it to the output of: base64 <FILE | tr -d '\n'"
      exit 1
    fi
    printf '%s' "${KUBECONFIG_TEXT:-}" | tr -d '[:space:]' | base64 --decode >"$KUBECONFIG" 2>/dev/null || printenv KUBECONFIG_TEXT >"$KUBECONFIG"

stages:
  # Deploys and drills the pull request on a temporary stack. It needs no credentials.
  - stage: review
    dependsOn: []
    condition: eq(variables['Build.Reason'], 'PullRequest')
    pool: { vmImage: ubuntu-latest }
    jobs:
      - job: review
        steps:
          - checkout: self
          - task: UseDotNet@2
            inputs: { version: "${{ variables.DOTNET_SDK }}" }
          - bash: ${{ variables.INSTALL_PULUMI }}
            displayName: Install Pulumi
          - bash: |
              set -euo pipefail
              export PULUMI_BACKEND_URL=file://~ PULUMI_CONFIG_PASSPHRASE=
              pulumi stack init review
              pulumi up --stack review --yes
            displayName: Deploy and drill

  # A preview runs the pull request's code, and that code can read the stack's passwords. Add an approval to redis-prod-preview.
  - ${{ each item in parameters.previews }}:
      - stage: preview_${{ item.stack }}
        dependsOn: []
        condition: and(eq(variables['Build.Reason'], 'PullRequest'), ne(variables['System.PullRequest.IsFork'], 'True'))
        pool:
          name: ${{ variables[item.pool] }}
          ${{ if eq(variables[item.pool], 'Azure Pipelines') }}:
            vmImage: ubuntu-latest
        variables:
          - group: ${{ item.access }}
          - { name: STACK, value: "${{ item.stack }}" }
        jobs:
          - job: preview
            steps:
              - checkout: self
              - task: UseDotNet@2
                inputs: { version: "${{ variables.DOTNET_SDK }}" }
              - bash: ${{ variables.INSTALL_PULUMI }}
                displayName: Install Pulumi
              - task: KubeloginInstaller@0
              - bash: ${{ variables.WRITE_KUBECONFIG }}
                displayName: Write the kubeconfig
                env:
                  KUBECONFIG_TEXT: $(KUBECONFIG_TEXT)
              - task: AzureCLI@2
                displayName: Preview
                inputs:
                  azureSubscription: ${{ item.access }}
                  keepAzSessionActive: true
                  scriptType: bash
                  scriptLocation: inlineScript
                  inlineScript: |
                    set -euo pipefail
                    pulumi preview --stack "$STACK" | tee preview.txt
                    { printf '## Preview of %s\n\n' "$STACK"; tail -n 300 preview.txt | sed 's/^/    /'; } >preview.md
                    echo "##vso[task.uploadsummary]$PWD/preview.md"
                env:
                  PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
              - bash: |
                  set -euo pipefail
                  jq --null-input --rawfile text preview.md '{ comments: [{ content: $text, commentType: "text" }], status: "closed" }' >comment.json
                  printf 'Authorization: Bearer %s' "$TOKEN" | curl --fail --silent --show-error --output /dev/null --header @- --json @comment.json \
                    "$SYSTEM_COLLECTIONURI$SYSTEM_TEAMPROJECTID/_apis/git/repositories/$BUILD_REPOSITORY_ID/pullRequests/$SYSTEM_PULLREQUEST_PULLREQUESTID/threads?api-version=7.1"
                displayName: Comment on the pull request
                condition: and(succeeded(), eq(variables['Build.Repository.Provider'], 'TfsGit'))
                env:
                  TOKEN: $(System.AccessToken)

  - stage: dev
    dependsOn: []
    condition: and(in(variables['Build.Reason'], 'IndividualCI', 'BatchedCI', 'Manual'), eq(variables['Build.SourceBranch'], 'refs/heads/main'))
    pool:
      name: ${{ variables.DEV_POOL }}
      ${{ if eq(variables.DEV_POOL, 'Azure Pipelines') }}:
        vmImage: ubuntu-latest
    variables:
      - group: redis-dev
    jobs:
      - deployment: dev
        environment: dev
        timeoutInMinutes: "0" # no limit
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                - task: UseDotNet@2
                  inputs: { version: "${{ variables.DOTNET_SDK }}" }
                - bash: ${{ variables.INSTALL_PULUMI }}
                  displayName: Install Pulumi
                - task: AzureCLI@2
                  displayName: Deploy and drill
                  inputs:
                    azureSubscription: redis-dev
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      pulumi up --stack dev --yes
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                # The containers of a hosted agent end with the job, so the state must not list them afterwards.
                - task: AzureCLI@2
                  displayName: Destroy
                  condition: and(always(), eq(variables.DEV_POOL, 'Azure Pipelines'))
                  inputs:
                    azureSubscription: redis-dev
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      pulumi destroy --stack dev --yes
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)

  - stage: staging
    dependsOn: dev
    pool:
      name: ${{ variables.STAGING_POOL }}
      ${{ if eq(variables.STAGING_POOL, 'Azure Pipelines') }}:
        vmImage: ubuntu-latest
    variables:
      - group: redis-staging
    jobs:
      - deployment: staging
        environment: staging
        timeoutInMinutes: "0" # no limit
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                - task: UseDotNet@2
                  inputs: { version: "${{ variables.DOTNET_SDK }}" }
                - bash: ${{ variables.INSTALL_PULUMI }}
                  displayName: Install Pulumi
                - task: KubeloginInstaller@0
                - bash: ${{ variables.WRITE_KUBECONFIG }}
                  displayName: Write the kubeconfig
                  env:
                    KUBECONFIG_TEXT: $(KUBECONFIG_TEXT)
                - task: AzureCLI@2
                  displayName: Deploy
                  inputs:
                    azureSubscription: redis-staging
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      bash -c "$PUSH_IMAGE" staging
                      pulumi up --stack staging --yes
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                - task: AzureCLI@2
                  displayName: Run failover drills and write the proof
                  inputs:
                    azureSubscription: redis-staging
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      ./redisinfra verify --stack staging --drill graceful --drill crash --proof proof.json --markdown summary.md
                      echo "##vso[task.uploadsummary]$PWD/summary.md"
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                    REDISINFRA_PROOF_KEY: $(REDISINFRA_PROOF_KEY)
                - publish: proof.json
                  artifact: proof

  # The approval check of the service connection redis-prod holds this stage back.
  - stage: prod
    dependsOn: staging
    pool:
      name: ${{ variables.PROD_POOL }}
      ${{ if eq(variables.PROD_POOL, 'Azure Pipelines') }}:
        vmImage: ubuntu-latest
    variables:
      - group: redis-prod
    jobs:
      - deployment: prod
        environment: prod
        timeoutInMinutes: "0" # no limit
        strategy:
          runOnce:
            deploy:
              steps:
                - checkout: self
                - task: UseDotNet@2
                  inputs: { version: "${{ variables.DOTNET_SDK }}" }
                - bash: ${{ variables.INSTALL_PULUMI }}
                  displayName: Install Pulumi
                - task: KubeloginInstaller@0
                - bash: ${{ variables.WRITE_KUBECONFIG }}
                  displayName: Write the kubeconfig
                  env:
                    KUBECONFIG_TEXT: $(KUBECONFIG_TEXT)
                - task: DownloadPipelineArtifact@2
                  inputs: { artifactName: proof, targetPath: $(Build.SourcesDirectory) }
                - task: AzureCLI@2
                  displayName: Check prod against the proof from staging
                  inputs:
                    azureSubscription: redis-prod
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      ./redisinfra promote --from staging --to prod --proof proof.json
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
                    REDISINFRA_PROOF_KEY: $(REDISINFRA_PROOF_KEY)
                - task: AzureCLI@2
                  displayName: Deploy
                  inputs:
                    azureSubscription: redis-prod
                    keepAzSessionActive: true
                    scriptType: bash
                    scriptLocation: inlineScript
                    inlineScript: |
                      set -euo pipefail
                      bash -c "$PUSH_IMAGE" prod
                      pulumi up --stack prod --yes
                  env:
                    PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)

  # redis-prod-drift has no approval, so that the check runs unattended. Its identity may run only the Job of the test restore.
  - ${{ each item in parameters.driftChecks }}:
      - stage: drift_${{ item.stack }}
        dependsOn: []
        condition: eq(variables['Build.Reason'], 'Schedule')
        pool:
          name: ${{ variables[item.pool] }}
          ${{ if eq(variables[item.pool], 'Azure Pipelines') }}:
            vmImage: ubuntu-latest
        variables:
          - group: ${{ item.access }}
          - { name: STACK, value: "${{ item.stack }}" }
        jobs:
          - job: drift
            steps:
              - checkout: self
              - task: UseDotNet@2
                inputs: { version: "${{ variables.DOTNET_SDK }}" }
              - bash: ${{ variables.INSTALL_PULUMI }}
                displayName: Install Pulumi
              - task: KubeloginInstaller@0
              - bash: ${{ variables.WRITE_KUBECONFIG }}
                displayName: Write the kubeconfig
                env:
                  KUBECONFIG_TEXT: $(KUBECONFIG_TEXT)
              - task: AzureCLI@2
                displayName: Check for drift, and test the newest backups
                inputs:
                  azureSubscription: ${{ item.access }}
                  keepAzSessionActive: true
                  scriptType: bash
                  scriptLocation: inlineScript
                  inlineScript: |
                    set -euo pipefail
                    status=0
                    ./redisinfra drift --stack "$STACK" || status=$?
                    ./redisinfra verify --stack "$STACK" --drill restore --stored --leave-out no-backup-target,backups-in-claim
                    exit "$status"
                env:
                  PULUMI_CONFIG_PASSPHRASE: $(PULUMI_CONFIG_PASSPHRASE)
