# Gives the Actuator of a Deployment the port "management", as the StatefulSet has it. The meters then stay off the ingress.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: vr
spec:
  template:
    spec:
      containers:
      - name: vr
        ports:
        - name: management
          containerPort: 8081
        env:
        - name: MANAGEMENT_SERVER_PORT
          value: "8081"
        startupProbe:
          httpGet:
            port: management
        livenessProbe:
          httpGet:
            port: management
        readinessProbe:
          httpGet:
            port: management
