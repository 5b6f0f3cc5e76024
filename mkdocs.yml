# The documentation site. CONTRIBUTING.md says how to build it.
site_name: Viewstamped Replication for Spring Boot
site_description: Replicated state, locks, jobs and sessions inside a Spring Boot application
repo_url: !ENV [PROJECT_HOME, '']
site_dir: target/site
strict: true
hooks:
  - .ci/javadoc.py
  - .ci/repository_links.py

validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false
  icon:
    logo: material/lan
  features:
    - content.code.copy
    - navigation.footer
    - navigation.tabs
    - navigation.sections
    - search.highlight
  palette:
    - media: '(prefers-color-scheme: light)'
      scheme: default
      primary: teal
    - media: '(prefers-color-scheme: dark)'
      scheme: slate
      primary: teal
extra_css:
  - site.css

plugins:
  - search:
      # Also finds the parts of vr.storage.mode and of @ReplicatedCommand
      separator: '[\s\-,:!=\[\]()"`/@]+|\.(?!\d)'

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - { name: mermaid, class: mermaid, format: !!python/name:pymdownx.superfences.fence_code_format '' }
  - toc:
      permalink: true
      # The anchors that GitHub derives
      slugify: !!python/object/apply:pymdownx.slugs.slugify { kwds: { case: lower } }

nav:
  - Start:
      - Overview: README.md
      - getting-started.md
      - concepts.md
      - to-production.md
      - guide/adopting.md
  - Guides:
      - Your own state:
          - guide/handlers.md
          - guide/maps.md
          - guide/values.md
          - guide/reads.md
          - guide/errors.md
          - guide/idempotency.md
          - guide/events.md
          - guide/releases.md
          - guide/testing.md
      - Ready-made features:
          - guide/sessions.md
          - guide/locks.md
          - guide/cache.md
          - guide/rate-limit.md
      - Your application:
          - guide/brokers.md
          - guide/web-stacks.md
  - Operations:
      - Deploy:
          - operations/discovery.md
          - operations/kubernetes.md
          - operations/quota.md
          - operations/storage.md
          - operations/security.md
      - Run:
          - operations/monitoring.md
          - operations/members.md
          - operations/backups.md
          - operations/data.md
          - operations/kubernetes-runbook.md
      - Handle trouble:
          - operations/load.md
          - operations/clocks.md
          - operations/lost-majority.md
      - Experimental:
          - operations/witnesses.md
          - operations/groups.md
  - Reference:
      - reference/guarantees.md
      - reference/properties.md
      - reference/actuator.md
      - reference/troubleshooting.md
      - reference/discovery-rules.md
      - reference/compatibility.md
  - Internals:
      - internals/architecture.md
      - internals/protocol.md
      - internals/protocol-deviations.md
      - internals/protocol-normal-operation.md
      - internals/protocol-state-transfer.md
      - internals/protocol-reads-and-time.md
      - internals/protocol-quorums.md
      - internals/protocol-membership.md
      - internals/protocol-new-groups.md
      - internals/protocol-transactions.md
      - internals/simulator.md
      - internals/benchmark.md
