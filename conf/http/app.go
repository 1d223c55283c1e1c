// Counts the words of each job. Start it with: go run app.go
package main

import (
	"crypto/subtle"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"runtime/debug"
	"strings"
)

type Job struct {
	Probe          bool
	Item           string
	IdempotencyKey string
}

type Outcome struct {
	Outcome string `json:"outcome"`
	Result  any    `json:"result,omitempty"`
	Reason  string `json:"reason,omitempty"`
}

func countWords(job Job) Outcome {
	words := len(strings.Fields(job.Item))
	if words == 0 {
		return Outcome{Outcome: "reject", Reason: "no text"}
	}
	return Outcome{Outcome: "done", Result: fmt.Sprint(words, " words")}
}

func answer(job Job) (outcome Outcome) {
	// Otherwise a panic closes the connection, and the retry waits for the job's deadline.
	defer func() {
		if cause := recover(); cause != nil {
			log.Printf("%v\n%s", cause, debug.Stack())
			outcome = Outcome{Outcome: "retry", Reason: fmt.Sprint(cause)}
		}
	}()
	if job.Probe {
		return Outcome{Outcome: "done"}
	}
	return countWords(job)
}

func serveJob(w http.ResponseWriter, r *http.Request) {
	var job Job
	secret := strings.TrimSpace(os.Getenv("FTQ_URL_SECRET"))
	if secret == "" || subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+secret)) != 1 {
		w.WriteHeader(http.StatusUnauthorized)
	} else if err := json.NewDecoder(r.Body).Decode(&job); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
	} else if err := json.NewEncoder(w).Encode(answer(job)); err != nil {
		log.Print(err)
	}
}

func main() {
	port := os.Getenv("PORT")
	if port == "" {
		port = "3000"
	}
	http.HandleFunc("/jobs", serveJob)
	log.Fatal(http.ListenAndServe("127.0.0.1:"+port, nil))
}
