# The coin miner on one Docker host, with its page on port 8000.
version: "3"
services:
  rng: {image: "dockercoins/rng:v0.1"}
  hasher: {image: "dockercoins/hasher:v0.1"}
  redis: {image: "redis:7"}
  webui: {image: "dockercoins/webui:v0.1", ports: ["8000:80"]}
  worker: {image: "dockercoins/worker:v0.1"}
