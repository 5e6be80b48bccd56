# Takes a Redis change from a pull request through dev and staging to production, with the Pulumi CLI.
# Copy this file to .github/workflows/redis.yml, and set up the environments as RedisInfra's docs/how-to/pipelines.md describes.
# Every secret belongs to an environment. A repository secret would be readable from any branch.
name: redis

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 3 * * *" # nightly drift check and test restore

permissions:
  contents: read

# Deployments run one at a time, and a run in progress is never cancelled.
concurrency: redis-${{ github.event_name }}-${{ github.ref }}

defaults:
  run:
    shell: bash # adds `-eo pipefail`

env:
  DOTNET_SDK: 11.0.x
  DOTNET_CLI_USE_MSBUILD_SERVER: "false" # jobs on one self-hosted runner would share the server, which ends with the job that started it
  PULUMI_VERSION: 3.284.0
  KUBELOGIN_VERSION: v0.2.13
  # GitHub's OIDC token expires after five minutes, so each job requests its access tokens right after the login.
  STORAGE_SCOPE: https://storage.azure.com/.default
  AKS_SCOPE: 6dae42f8-4368-4678-94ff-3960e28e3630/.default # the id of AKS's API server in every tenant
  GRAPH_SCOPE: https://graph.microsoft.com/.default # Pulumi's Azure provider reads the signed-in identity from this token
  REGISTRY_SCOPE: https://containerregistry.azure.net/.default
  # The image for scheduled backups. Its tag changes only with RedisInfra. After an upgrade, run the command yourself and commit the stack files,
  # or the proof and the drift check fail. For a registry outside Azure, add its login.
  PUSH_IMAGE: |
    set -euo pipefail
    [[ -n ${VERIFIER_REPOSITORY:-} ]] || exit 0
    ./redisinfra image --stack "$0" --repository "$VERIFIER_REPOSITORY"
  # KUBECONFIG_TEXT may be base64. Any other text is written as it is.
  WRITE_KUBECONFIG: |
    umask 077
    printenv KUBECONFIG_TEXT | tr -d '[:space:]' | base64 --decode >"$RUNNER_TEMP/kubeconfig" 2>/dev/null || printenv KUBECONFIG_TEXT >"$RUNNER_TEMP/kubeconfig"

jobs:
  # Deploys and drills the pull request on a temporary stack. It needs no credentials, so it also runs for forks.
  review:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-latest
    env:
      PULUMI_BACKEND_URL: file://~
      PULUMI_CONFIG_PASSPHRASE: ""
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - name: Deploy and drill
        run: |
          pulumi stack init review
          pulumi up --stack review --yes

  # A preview runs the pull request's code, and that code can read the stack's passwords. Give prod-preview required reviewers.
  preview:
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
    strategy:
      fail-fast: false
      matrix:
        include:
          - { stack: dev, environment: dev-preview, runner: DEV_RUNNER }
          - { stack: staging, environment: staging-preview, runner: PREVIEW_RUNNER }
          - { stack: prod, environment: prod-preview, runner: PREVIEW_RUNNER }
    environment: ${{ matrix.environment }}
    runs-on: ${{ vars[matrix.runner] || 'ubuntu-latest' }}
    permissions: { contents: read, id-token: write, pull-requests: write }
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}
      - uses: azure/use-kubelogin@v1.3
        with: { kubelogin-version: "${{ env.KUBELOGIN_VERSION }}" }
      - name: Request the access tokens and write the kubeconfig
        run: |
          az account get-access-token --scope "$STORAGE_SCOPE" --output none
          az account get-access-token --scope "$AKS_SCOPE" --output none
          az account get-access-token --scope "$GRAPH_SCOPE" --output none
          bash -c "$WRITE_KUBECONFIG"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
      - name: Preview
        run: |
          pulumi preview --stack "$STACK" | tee preview.txt
          { printf '## Preview of %s\n\n' "$STACK"; tail -n 300 preview.txt | sed 's/^/    /'; } >preview.md
          cat preview.md >>"$GITHUB_STEP_SUMMARY"
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      - name: Comment on the pull request
        run: gh pr comment "$PULL_REQUEST" --body-file preview.md
        env:
          GH_TOKEN: ${{ github.token }}
          PULL_REQUEST: ${{ github.event.pull_request.html_url }}

  dev:
    if: github.event_name == 'push'
    environment: dev
    runs-on: ${{ vars.DEV_RUNNER || 'ubuntu-latest' }}
    permissions: { contents: read, id-token: write }
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}
      - name: Request the access token
        run: az account get-access-token --scope "$STORAGE_SCOPE" --output none
      - name: Deploy and drill
        run: pulumi up --stack dev --yes
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      # The containers of a hosted runner end with the job, so the state must not list them afterwards.
      - name: Destroy
        if: always() && runner.environment == 'github-hosted'
        run: pulumi destroy --stack dev --yes
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}

  staging:
    needs: dev
    environment: staging
    runs-on: ${{ vars.STAGING_RUNNER || 'ubuntu-latest' }}
    permissions: { contents: read, id-token: write }
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}
      - uses: azure/use-kubelogin@v1.3
        with: { kubelogin-version: "${{ env.KUBELOGIN_VERSION }}" }
      - name: Request the access tokens and write the kubeconfig
        run: |
          az account get-access-token --scope "$STORAGE_SCOPE" --output none
          az account get-access-token --scope "$AKS_SCOPE" --output none
          az account get-access-token --scope "$GRAPH_SCOPE" --output none
          [[ $VERIFIER_REPOSITORY != *.azurecr.io/* ]] || az account get-access-token --scope "$REGISTRY_SCOPE" --output none
          bash -c "$WRITE_KUBECONFIG"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
          VERIFIER_REPOSITORY: ${{ vars.VERIFIER_REPOSITORY }}
      - name: Push the verifier image
        run: bash -c "$PUSH_IMAGE" staging
        env:
          VERIFIER_REPOSITORY: ${{ vars.VERIFIER_REPOSITORY }}
      - name: Deploy
        run: pulumi up --stack staging --yes
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      - name: Run failover drills and write the proof
        run: ./redisinfra verify --stack staging --drill graceful --drill crash --proof proof.json --markdown "$GITHUB_STEP_SUMMARY"
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          REDISINFRA_PROOF_KEY: ${{ secrets.REDISINFRA_PROOF_KEY }}
      - uses: actions/upload-artifact@v7
        with: { name: proof, path: proof.json, overwrite: true }

  prod:
    needs: staging
    environment: prod # its required reviewers approve this job
    runs-on: ${{ vars.PROD_RUNNER || 'ubuntu-latest' }}
    permissions: { contents: read, id-token: write }
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}
      - uses: azure/use-kubelogin@v1.3
        with: { kubelogin-version: "${{ env.KUBELOGIN_VERSION }}" }
      - name: Request the access tokens and write the kubeconfig
        run: |
          az account get-access-token --scope "$STORAGE_SCOPE" --output none
          az account get-access-token --scope "$AKS_SCOPE" --output none
          az account get-access-token --scope "$GRAPH_SCOPE" --output none
          [[ $VERIFIER_REPOSITORY != *.azurecr.io/* ]] || az account get-access-token --scope "$REGISTRY_SCOPE" --output none
          bash -c "$WRITE_KUBECONFIG"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
          VERIFIER_REPOSITORY: ${{ vars.VERIFIER_REPOSITORY }}
      - uses: actions/download-artifact@v8
        with: { name: proof }
      - name: Check prod against the proof from staging
        run: ./redisinfra promote --from staging --to prod --proof proof.json
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          REDISINFRA_PROOF_KEY: ${{ secrets.REDISINFRA_PROOF_KEY }}
      - name: Push the verifier image
        run: bash -c "$PUSH_IMAGE" prod
        env:
          VERIFIER_REPOSITORY: ${{ vars.VERIFIER_REPOSITORY }}
      - name: Deploy
        run: pulumi up --stack prod --yes
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}

  # prod-drift has no reviewers, so that the check runs unattended. Its identity may run only the Job of the test restore.
  drift:
    if: github.event_name == 'schedule'
    strategy:
      fail-fast: false
      matrix:
        include:
          # With a DEV_RUNNER, dev outlives its job. Then add: { stack: dev, environment: dev, runner: DEV_RUNNER }
          - { stack: staging, environment: staging, runner: STAGING_RUNNER }
          - { stack: prod, environment: prod-drift, runner: PROD_RUNNER }
    environment: ${{ matrix.environment }}
    runs-on: ${{ vars[matrix.runner] || 'ubuntu-latest' }}
    permissions: { contents: read, id-token: write }
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      STACK: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-dotnet@v5
        with: { dotnet-version: "${{ env.DOTNET_SDK }}" }
      - uses: pulumi/actions@v7
        with: { pulumi-version: "${{ env.PULUMI_VERSION }}" }
      - uses: azure/login@v3
        with:
          client-id: ${{ vars.AZURE_CLIENT_ID }}
          tenant-id: ${{ vars.AZURE_TENANT_ID }}
          subscription-id: ${{ vars.AZURE_SUBSCRIPTION_ID }}
      - uses: azure/use-kubelogin@v1.3
        with: { kubelogin-version: "${{ env.KUBELOGIN_VERSION }}" }
      - name: Request the access tokens and write the kubeconfig
        run: |
          az account get-access-token --scope "$STORAGE_SCOPE" --output none
          az account get-access-token --scope "$AKS_SCOPE" --output none
          az account get-access-token --scope "$GRAPH_SCOPE" --output none
          bash -c "$WRITE_KUBECONFIG"
          echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >>"$GITHUB_ENV"
        env:
          KUBECONFIG_TEXT: ${{ secrets.KUBECONFIG_TEXT }}
      - name: Check for drift, and test the newest backups
        run: |
          status=0
          ./redisinfra drift --stack "$STACK" || status=$?
          ./redisinfra verify --stack "$STACK" --drill restore --stored --leave-out no-backup-target,backups-in-claim
          exit "$status"
        env:
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
