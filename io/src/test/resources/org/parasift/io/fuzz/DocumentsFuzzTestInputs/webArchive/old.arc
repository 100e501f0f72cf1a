filedesc://a.arc 0.0.0.0 20200101000000 text/plain 20
1 0 Internet Archive

http://a/ 1.1.1.1 20200101000000 text/html 89
HTTP/1.1 200 OK
Content-Type: text/html; charset=utf-8

<html><p>Talks went on.<p>More
