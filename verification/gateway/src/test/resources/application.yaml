spring.data.redis.repositories.enabled: false
spring.cloud.gateway.server.webflux:
  redis-rate-limiter.requested-tokens-header: X-Cost
  redis-rate-limiter.config.by_Property:
    replenish-rate: 2
    burst-capacity: 7
  routes:
    - id: by_Property
      uri: forward:/service
      predicates: [Path=/property]
      filters:
        - name: RequestRateLimiter
    - id: hourly
      uri: forward:/service
      predicates: [Path=/hourly]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 1
            redis-rate-limiter.burstCapacity: 10800
            redis-rate-limiter.requestedTokens: 3600
    - id: named
      uri: forward:/service
      predicates: [Path=/named]
      filters:
        - name: RequestRateLimiter
          args:
            rate-limiter: "#{@redisRateLimiter}"
            redis-rate-limiter.replenish-rate: "#{2 - 1}"
            redis-rate-limiter.burst-capacity: 3600
            redis-rate-limiter.requested-tokens: 3600
    - id: fast
      uri: forward:/service
      predicates: [Path=/fast]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 1
    - id: closed
      uri: forward:/service
      predicates: [Path=/closed]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 1
            redis-rate-limiter.burstCapacity: 0
    - id: expensive
      uri: forward:/service
      predicates: [Path=/expensive]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 1
            redis-rate-limiter.burstCapacity: 5
            redis-rate-limiter.requestedTokens: 6
    - id: shallow
      uri: forward:/service
      predicates: [Path=/shallow]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 10
            redis-rate-limiter.burstCapacity: 4
    - id: huge
      uri: forward:/service
      predicates: [Path=/huge]
      filters:
        - name: RequestRateLimiter
          args:
            redis-rate-limiter.replenishRate: 1
            redis-rate-limiter.burstCapacity: 9007199254740991
            redis-rate-limiter.requestedTokens: 2147483647
    - id: unset
      uri: forward:/service
      predicates: [Path=/unset]
      filters:
        - name: RequestRateLimiter
    - id: saved
      uri: forward:/service
      predicates: [Path=/saved]
      filters: [SaveSession]
