finding:
  code: CertificateExpired
  object: Secret/shop-tls
  cause: CN=shop.test in tls.crt expired at 2020-03-31
---
apiVersion: v1
kind: Secret
metadata: {name: shop-tls}
type: kubernetes.io/tls
stringData:
  tls.key: unused
  tls.crt: |
    -----BEGIN CERTIFICATE-----
    MIHiMIGVAhQFFDKhsYeKK/sniNQHns8N2xYEAzAFBgMrZXAwFDESMBAGA1UEAwwJ
    c2hvcC50ZXN0MB4XDTIwMDEwMTAwMDAwMFoXDTIwMDMzMTAwMDAwMFowFDESMBAG
    A1UEAwwJc2hvcC50ZXN0MCowBQYDK2VwAyEAEgjKNpX4W4AX0dCpVwf+AwlDY2qU
    Hho0YjGks6CnV2IwBQYDK2VwA0EAaUkkIsbt5uKMp8QQ5nukTy1j6Le0ks01nMrl
    C63BQOaiehAMzV2njC0mhGObLU/9mF10G9SoNU/JNk5QsutPAA==
    -----END CERTIFICATE-----
