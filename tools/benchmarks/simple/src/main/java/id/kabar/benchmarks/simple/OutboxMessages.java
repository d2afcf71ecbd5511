package id.kabar.benchmarks.simple;

import java.util.List;
import org.springframework.data.jpa.repository.JpaRepository;

interface OutboxMessages extends JpaRepository<OutboxMessage, Long> {

  List<OutboxMessage> findTop100ByPublishedFalseOrderById();
}
