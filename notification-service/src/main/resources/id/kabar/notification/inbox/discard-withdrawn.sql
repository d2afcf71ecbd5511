select discard_dead_letters(
    array(select id from dead_letter where reference = 'event:' || cast(:event as text)), :operator, :reason, withdrawn => true)
