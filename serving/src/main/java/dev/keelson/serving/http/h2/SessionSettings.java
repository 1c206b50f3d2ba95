package dev.keelson.serving.http.h2;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Settings of HTTP/2 connections, and objects that they share.
 *
 * @param arrivalMax how long a request, once begun, may take to arrive
 * @param crowded whether slow clients have a lot of unread data
 */
public record SessionSettings(
    long concurrentStreamsMax,
    Duration pingIntervalMin,
    Duration keepAliveInterval,
    Duration keepAliveTimeout,
    Duration arrivalMax,
    RequestBudget requestBudget,
    OutboxBudget outboxBudget,
    BooleanSupplier crowded) {}
