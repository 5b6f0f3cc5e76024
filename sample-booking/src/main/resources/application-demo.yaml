# Three replicas in one JVM, for trying the application out.
vr:
  embedded:
    replicas: 3
  storage:
    directory: target/data

server:
  address: 127.0.0.1

booking:
  remember-me-key: only-for-the-demo
