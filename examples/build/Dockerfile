FROM docker.io/library/busybox:1.36
COPY greeting.txt /www/
RUN tr a-z A-Z </www/greeting.txt >/www/index.html
USER 65534
EXPOSE 8080
CMD ["httpd", "-f", "-p", "8080", "-h", "/www"]
