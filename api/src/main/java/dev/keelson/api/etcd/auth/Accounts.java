package dev.keelson.api.etcd.auth;

import dev.keelson.store.CommitListener;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.auth.AuthState;
import java.util.concurrent.atomic.AtomicReference;

/** Users and roles as this member has applied them. Any thread may read; the applying thread updates them. */
public final class Accounts implements CommitListener {
  private final Store store;
  private final AtomicReference<AuthState> current;

  /** Reads the current state. No entry may be applied until this is registered as a commit listener. */
  public Accounts(Store store) {
    this.store = store;
    this.current = new AtomicReference<>(read(store));
  }

  private static AuthState read(Store store) {
    try (View view = store.view()) {
      return view.auth();
    }
  }

  AuthState current() {
    return current.get();
  }

  @Override
  public void authChanged(AuthState next) {
    current.set(next);
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    current.set(read(store));
  }
}
