# The command line contains the ports of the application and of the agent.
spring:
  application:
    name: shop
  main:
    banner-mode: 'off'
  config:
    import: 'consul:'
  cloud:
    consul:
      host: 127.0.0.1
      config:
        watch:
          # Spring compares the index after each wait, so short waits show a needless refresh soon.
          wait-time: 2
      discovery:
        hostname: 127.0.0.1
        health-check-path: /greetings
        query-passing: true
server:
  address: 127.0.0.1
logging:
  level:
    root: warn
