// As jobs.php, without held jobs. A crash is a panic, after which the server closes the connection.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
)

func run(id, item string) string {
	if os.Mkdir("running/"+id, 0o700) != nil {
		return `{"outcome":"reject","reason":"it runs beside itself"}`
	}
	defer os.Remove("running/" + id)
	if item == "crash" {
		panic("a crash")
	}
	return `{"outcome":"done"}`
}

func main() {
	log.Fatal(http.ListenAndServe(os.Args[1], http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var job struct{ ID, Item string }
		if r.Header.Get("Authorization") != "Bearer "+os.Getenv("FTQ_URL_SECRET") {
			w.WriteHeader(http.StatusUnauthorized)
		} else if json.NewDecoder(r.Body).Decode(&job) != nil {
			w.WriteHeader(http.StatusBadRequest)
		} else if job.ID == "" {
			fmt.Fprint(w, `{"outcome":"done"}`)
		} else {
			fmt.Fprint(w, run(job.ID, job.Item))
		}
	})))
}
