/**
 * A tenant that creates odd but valid objects, and a bystander whose application has to work all the same.
 *
 * <p>Start at {@code Tenants}. {@code kube.OddObjectsIT} runs it with many objects on hollow nodes, {@code
 * localcluster.BystanderCases} with fewer on real ones.
 */
@NullMarked
package dev.keelson.acceptance.odd;

import org.jspecify.annotations.NullMarked;
