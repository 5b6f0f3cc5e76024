booking:
  remember-me-key: only-for-tests

spring:
  main:
    banner-mode: off

logging:
  level:
    root: warn
    com.example: info
