# Takes a Redis change from a pull request to production. Copy this file to .github/workflows/redis.yml. For the setup, see docs/pipelines.md.
name: redis

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 3 * * *" # nightly drift check

permissions:
  contents: read

# One run at a time. A run in progress is never cancelled.
concurrency: redis

env:
  PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
  REDISINFRA_PROOF_KEY: ${{ secrets.REDISINFRA_PROOF_KEY }}

jobs:
  preview:
    # Skips pull requests from forks, because their code could read the secrets.
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    permissions:
      contents: read
      pull-requests: write
    steps:
      - uses: actions/checkout@v4
        with:
          clean: false # keeps the stack state in .redisinfra
      - name: Preview every environment
        run: |
          ./redisinfra preview --stack dev --markdown preview-dev.md
          ./redisinfra preview --stack prod --markdown preview-prod.md
          cat preview-dev.md preview-prod.md | tee preview.md >>"$GITHUB_STEP_SUMMARY"
      - name: Comment on the pull request
        run: gh pr comment "$PULL_REQUEST" --body-file preview.md --edit-last --create-if-none
        env:
          GH_TOKEN: ${{ github.token }}
          PULL_REQUEST: ${{ github.event.pull_request.html_url }}

  review:
    # Tests the pull request on a small, temporary stack.
    if: github.event_name == 'pull_request' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v4
        with:
          clean: false
      - name: Deploy and drill
        run: ./redisinfra up --stack review --markdown "$GITHUB_STEP_SUMMARY"
      - name: Destroy the review stack
        if: always()
        run: ./redisinfra destroy --stack review --yes --delete-data

  dev:
    if: github.event_name == 'push'
    environment: dev
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v4
        with:
          clean: false
      - name: Deploy
        run: ./redisinfra up --stack dev --skip-drills
      - name: Run failover drills and write the proof
        run: ./redisinfra verify --stack dev --drill graceful --drill crash --proof proof.json --markdown "$GITHUB_STEP_SUMMARY"
      - uses: actions/upload-artifact@v4
        with:
          name: proof
          path: proof.json

  prod:
    needs: dev
    environment: prod # set the required reviewers on this environment
    runs-on: self-hosted
    steps:
      - uses: actions/checkout@v4
        with:
          clean: false
      - uses: actions/download-artifact@v4
        with:
          name: proof
      - name: Check prod against the proof from dev
        run: ./redisinfra promote --from dev --to prod --proof proof.json
      - name: Deploy
        run: ./redisinfra up --stack prod --markdown "$GITHUB_STEP_SUMMARY"

  drift:
    if: github.event_name == 'schedule'
    runs-on: self-hosted
    strategy:
      fail-fast: false
      matrix:
        stack: [dev, prod]
    steps:
      - uses: actions/checkout@v4
        with:
          clean: false
      - name: Check for drift
        run: ./redisinfra drift --stack "$STACK"
        env:
          STACK: ${{ matrix.stack }}
