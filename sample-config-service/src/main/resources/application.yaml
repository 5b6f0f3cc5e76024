# ServiceDefaults adds the defaults that depend on other properties, such as the address and the storage directory.
spring:
  application:
    name: config
  mvc:
    formcontent:
      filter:
        # The filter would read the body of a request before its sender is authenticated.
        enabled: false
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
        include: health,info,metrics,prometheus,vr
  endpoint:
    health:
      roles: operator:*,monitor
      probes:
        enabled: true
  metrics:
    distribution:
      slo:
        vr.request: 500us,1ms,2ms,5ms,10ms,25ms,50ms,100ms,250ms,1s,5s

vr:
  embedded:
    replicas: 3
  console:
    enabled: true

springdoc:
  api-docs:
    enabled: true
  paths-to-match: /api/**
  default-produces-media-type: application/json
