package dev.keelson.api.etcd.auth;

import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.auth.AuthState;
import java.util.concurrent.atomic.AtomicReference;

/** Users and roles as this member has applied them. Any thread may read; the applying thread updates them. */
public final class Accounts implements CommitListener {
  private final Store store;
  private final AtomicReference<AuthState> now;

  /** Reads the current state. No entry may be applied until this is registered as a commit listener. */
  public Accounts(Store store) {
    this.store = store;
    this.now = new AtomicReference<>(read(store));
  }

  private static AuthState read(Store store) {
    try (View view = store.view()) {
      return view.auth();
    }
  }

  AuthState now() {
    return now.get();
  }

  @Override
  public void authChanged(AuthState next) {
    now.set(next);
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    now.set(read(store));
  }
}
