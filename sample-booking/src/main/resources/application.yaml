spring:
  application:
    name: booking
  mvc:
    problemdetails:
      enabled: true
  session:
    timeout: 8h

booking:
  # The same on every replica, so that each accepts the cookies of the others.
  remember-me-key: ${BOOKING_REMEMBER_ME_KEY}
