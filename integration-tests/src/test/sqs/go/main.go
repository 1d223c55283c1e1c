// The application of FrameworkPrograms, for conf/sqs/queue.go.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strconv"
	"time"
)

func await(file string) {
	for _, err := os.Stat("../" + file); err != nil; _, err = os.Stat("../" + file) {
		time.Sleep(10 * time.Millisecond)
	}
}

func send(queue Queue) {
	for number := 0; number < 200; number++ {
		if gate, found := map[int]string{100: "killing", 190: "killed"}[number]; found {
			await(gate)
		}
		if err := queue.Send(context.Background(), strconv.Itoa(number)); err != nil {
			log.Fatal(err)
		}
	}
	fmt.Println("sent all")
}

func main() {
	queue := Open(os.Getenv("AWS_ENDPOINT_URL"), "jobs")
	go send(queue)
	runs := map[int]int{}
	queue.Work(context.Background(), func(body string) error {
		number, _ := strconv.Atoi(body)
		fmt.Println("run", number)
		if number == 99 {
			await("killed")
		}
		runs[number]++
		if number%50 == 7 || (runs[number] == 1 && number%10 == 3) {
			return fmt.Errorf("no customer %d", number)
		}
		fmt.Println("done", number)
		return nil
	})
}
