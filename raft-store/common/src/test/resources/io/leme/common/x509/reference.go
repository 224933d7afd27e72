// Answers the questions of GoComparisonTest, one on each line of the standard input.
package main

import (
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"time"
)

type question struct {
	Pem, Certificate []byte
	Roots, Presented [][]byte
	Host             string
	Now              time.Time
}

func main() {
	for input := json.NewDecoder(os.Stdin); input.More(); fmt.Println() {
		var q question
		if err := input.Decode(&q); err != nil {
			panic(err)
		}
		if q.Presented != nil {
			fmt.Print(verifies(q))
		} else if q.Certificate != nil {
			_, err := x509.ParseCertificate(q.Certificate)
			fmt.Print(err == nil)
		}
		for block, rest := pem.Decode(q.Pem); block != nil; block, rest = pem.Decode(rest) {
			fmt.Printf("%x %t %x;", block.Type, len(block.Headers) > 0, block.Bytes)
		}
	}
}

func verifies(q question) bool {
	roots, _ := pool(q.Roots)
	intermediates, complete := pool(q.Presented[1:])
	leaf, err := x509.ParseCertificate(q.Presented[0])
	if err != nil || !complete {
		return false
	}
	options := x509.VerifyOptions{
		Roots: roots, Intermediates: intermediates, DNSName: q.Host, CurrentTime: q.Now,
	}
	if q.Host == "" {
		options.KeyUsages = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	}
	_, err = leaf.Verify(options)
	return err == nil
}

func pool(all [][]byte) (*x509.CertPool, bool) {
	readable, complete := x509.NewCertPool(), true
	for _, der := range all {
		if certificate, err := x509.ParseCertificate(der); err == nil {
			readable.AddCert(certificate)
		} else {
			complete = false
		}
	}
	return readable, complete
}
