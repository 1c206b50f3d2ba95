# Authority ca; server; the clients client, ec and revoked; revoked.crl. Run in an empty directory.
openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.pem -days 2 -subj /CN=ca
openssl genrsa -out server.key 2048
openssl genrsa -traditional -out client.key 2048
openssl genrsa -out revoked.key 2048
openssl ecparam -name prime256v1 -genkey -noout -out ec.key
for name in server client ec revoked; do
  printf 'subjectAltName=IP:127.0.0.1,DNS:localhost,DNS:%s.test\nextendedKeyUsage=serverAuth,clientAuth\n' $name > ext
  openssl req -new -key $name.key -out $name.csr -subj /CN=$name
  openssl x509 -req -in $name.csr -CA ca.pem -CAkey ca.key -CAcreateserial -out $name.pem -days 2 -extfile ext
done
printf '[ca]\ndefault_ca=one\n[one]\ndatabase=index\ncrlnumber=number\ndefault_md=sha256\ndefault_crl_days=2\n' > ca.conf
touch index
echo 01 > number
openssl ca -config ca.conf -cert ca.pem -keyfile ca.key -revoke revoked.pem
openssl ca -config ca.conf -cert ca.pem -keyfile ca.key -gencrl -out revoked.crl
