package io.multiraft.examples;

import static io.multiraft.Codec.LONG;
import static io.multiraft.Codec.STRING;
import static io.multiraft.Codec.map;

import io.multiraft.Codec;
import io.multiraft.Command;
import io.multiraft.CommandRejectedException;
import io.multiraft.Query;
import io.multiraft.node.StateMachineBuilder;
import io.multiraft.node.group.StateMachineFactory;
import java.util.HashMap;
import java.util.Map;

// docs:begin accounts
/** Accounts and the money on them. Each member of the group has an object of this class. */
public final class Accounts {
  /** An amount to add to an account, or to take from it if negative. */
  public record Payment(String account, long amount) {
    private static final Codec<Payment> CODEC =
        Codec.of(
            (payment, out) -> {
              STRING.write(payment.account(), out);
              out.writeLong(payment.amount());
            },
            in -> new Payment(STRING.read(in), in.readLong()));
  }

  public static final Command<Payment, Long> PAY = Command.of(1, Payment.CODEC, LONG);
  public static final Query<String, Long> BALANCE = Query.of(1, STRING, LONG);

  public static final StateMachineFactory MACHINES =
      StateMachineBuilder.of(Accounts::new)
          .on(PAY, Accounts::pay)
          .on(BALANCE, Accounts::balance)
          .snapshot(map(STRING, LONG), Accounts::copy, Accounts::fill)
          .build();

  private final Map<String, Long> balances = new HashMap<>();

  private long pay(Payment payment) {
    long balance = balance(payment.account()) + payment.amount();
    if (balance < 0) {
      throw new CommandRejectedException(payment.account() + " has not enough money");
    }
    balances.put(payment.account(), balance);
    return balance;
  }

  private long balance(String account) {
    return balances.getOrDefault(account, 0L);
  }

  private Map<String, Long> copy() {
    return new HashMap<>(balances);
  }

  private void fill(Map<String, Long> saved) {
    balances.putAll(saved);
  }
}
// docs:end accounts
