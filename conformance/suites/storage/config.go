// Package embed has the one setting of an embedded etcd that the storage tests change.
package embed

import "time"

type Config struct {
	ExperimentalWatchProgressNotifyInterval time.Duration
}
