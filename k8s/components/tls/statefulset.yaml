apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: vr
spec:
  template:
    spec:
      containers:
      - name: vr
        env:
        - name: SPRING_SSL_BUNDLE_PEM_VR_KEYSTORE_CERTIFICATE
          value: file:/etc/vr/tls/tls.crt
        - name: SPRING_SSL_BUNDLE_PEM_VR_KEYSTORE_PRIVATEKEY
          value: file:/etc/vr/tls/tls.key
        - name: SPRING_SSL_BUNDLE_PEM_VR_TRUSTSTORE_CERTIFICATE
          value: file:/etc/vr/tls/ca.crt
        - name: SPRING_SSL_BUNDLE_PEM_VR_RELOADONUPDATE
          value: "true"
        - name: SERVER_SSL_BUNDLE
          value: vr
        # Kubelet probes and Prometheus scrapes are not set up to trust the certificate.
        - name: MANAGEMENT_SERVER_SSL_ENABLED
          value: "false"
        - name: VR_TRANSPORT_SSLBUNDLE
          value: vr
        volumeMounts:
        - name: tls
          mountPath: /etc/vr/tls
          readOnly: true
      volumes:
      - name: tls
        secret:
          secretName: vr-tls
          defaultMode: 288 # 0440
