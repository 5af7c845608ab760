package io.multiraft.node.log;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;

/** For tests that need only a few methods of a log. */
public final class FakeMemberLog {
  private FakeMemberLog() {}

  /** Returns a log that passes every call to the handler. */
  public static MemberLog of(InvocationHandler handler) {
    return (MemberLog)
        Proxy.newProxyInstance(
            MemberLog.class.getClassLoader(), new Class<?>[] {MemberLog.class}, handler);
  }
}
