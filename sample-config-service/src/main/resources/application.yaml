spring:
  application:
    name: config
  mvc:
    problemdetails:
      enabled: true
  servlet:
    multipart:
      # An import takes the file as the body. A multipart upload would be written to disk.
      enabled: false

server:
  tomcat:
    # Keep client connections open. By default, Tomcat closes a connection after 100 requests.
    max-keep-alive-requests: -1
    # Read an oversized body to its end so that the client receives the 413 response.
    max-swallow-size: 1GB

management:
  endpoints:
    web:
      exposure:
        include: health,info,metrics,vr
  endpoint:
    health:
      show-details: always
      probes:
        enabled: true

vr:
  application:
    level: 1
  embedded:
    replicas: 3
  console:
    enabled: true

springdoc:
  api-docs:
    enabled: true
  paths-to-match: /api/**
  default-produces-media-type: application/json
