# The Service for callers. It routes to any ready pod, whether primary or backup.
apiVersion: v1
kind: Service
metadata:
  name: vr
  labels:
    app.kubernetes.io/name: vr
spec:
  selector:
    app.kubernetes.io/name: vr
  ports:
  - name: http
    port: 8080
    targetPort: http
