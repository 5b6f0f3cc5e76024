# Three instances with a volume each, which find each other by a shared alias. See discovery.md.
name: vr

x-instance: &instance
  image: ${APP_IMAGE:?Set APP_IMAGE to the image of your application}
  environment:
    # The image must have these directories, owned by the user of the application.
    VR_STORAGE_DIRECTORY: /data
    VR_BACKUP_DIRECTORY: /backups
    # For the first start, run: VR_BOOTSTRAPDATE=$(date +%F) docker compose up -d
    VR_BOOTSTRAPDATE: ${VR_BOOTSTRAPDATE:-}
    # For a restore, delete the data volumes, and add VR_RESTORE_FROM=/backups/<file> to that command.
    VR_RESTORE_FROM: ${VR_RESTORE_FROM:-}
    VR_DISCOVERY_DNS: instances
    # The state may fill two fifths of the heap, which must leave 200 MB plus a tenth of mem_limit.
    JAVA_TOOL_OPTIONS: -Xmx704m -XX:+UseZGC -XX:ConcGCThreads=2 -XX:ParallelGCThreads=2 -XX:CICompilerCount=2
    MALLOC_ARENA_MAX: 2
    MANAGEMENT_SERVER_PORT: 8081
    # Not published, so only this network reaches it.
    VR_TRANSPORT_PORT: 7640
    VR_TRANSPORT_SECRET: ${VR_SECRET:?Set VR_SECRET, for example to the output of openssl rand -hex 32}
  networks:
    default:
      aliases: [instances]
  # Each instance gets free ports of the host.
  ports:
  - 127.0.0.1::8080
  - 127.0.0.1::8081
  mem_limit: 1g
  restart: unless-stopped
  # A member drains before it exits. By default, Compose would kill it after 10 s.
  stop_grace_period: 3m

# The instances share the backups. Old pages of the state can take four times the quota in /tmp, so that is a volume too.
services:
  app-1:
    <<: *instance
    volumes:
    - data-1:/data
    - backups:/backups
    - /tmp
  app-2:
    <<: *instance
    volumes:
    - data-2:/data
    - backups:/backups
    - /tmp
  app-3:
    <<: *instance
    volumes:
    - data-3:/data
    - backups:/backups
    - /tmp

volumes:
  data-1:
  data-2:
  data-3:
  backups:
