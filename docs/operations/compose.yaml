# Three instances that find each other by the name of their service. See platforms.md.
name: vr
services:
  app:
    image: ${APP_IMAGE:?Set APP_IMAGE to the image of your application}
    environment:
      VR_DISCOVERY_DNS: app
      # Not published, so only this network reaches it.
      VR_TRANSPORT_PORT: 7640
      VR_TRANSPORT_SECRET: ${VR_SECRET:?Set VR_SECRET, for example to the output of openssl rand -hex 32}
    deploy:
      replicas: 3
    # Each instance gets a free port of the host.
    ports:
    - 127.0.0.1::8080
    restart: unless-stopped
    # A member gives up its vote before it exits. By default, Compose would kill it after 10 s.
    stop_grace_period: 3m
